package admin

// Notice is something that an operator would not expect from a successful request.
type Notice struct {
	Name string `json:"name" enum:"cutover_canceled,cutover_canceling,messages_off" doc:"cutover_canceled: the event canceled an armed cutover; cutover_canceling: the edges have not confirmed that yet; messages_off: the order has a contact, and no message can be sent."`
	Text string `json:"text"`
	Next []Next `json:"next,omitempty" doc:"The commands to run next, the usual one first."`
}
