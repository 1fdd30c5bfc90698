package admin

// Notice is something that an operator would not expect from a successful request.
type Notice struct {
	Name string `json:"name" enum:"cutover_canceled,cutover_canceling,messages_off" doc:"The notice type. cutover_canceled: the event canceled an armed cutover. cutover_canceling: the edges have not confirmed the cancellation yet. messages_off: the order has a contact, but messages cannot be sent."`
	Text string `json:"text"`
	Next []Next `json:"next,omitempty" doc:"Suggested next commands, with the most common first."`
}
