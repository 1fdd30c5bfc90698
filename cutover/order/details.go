package order

import (
	"encoding/hex"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"
)

// Bounds of what is kept beside an order.
const (
	maxComments  = 500 // the oldest go first
	maxDocuments = 100
	maxAddress   = 256
	maxLink      = 2000
)

// Details are what people and carriers keep beside an order. They change nothing about its
// calls. What is to be added has the same form.
type Details struct {
	Contact   *Contact     `json:"contact,omitempty" doc:"The customer contact for messages about the order. Messages are sent only if the contact's address field is set."`
	AtCarrier *CarrierLink `json:"at_carrier,omitempty" doc:"The corresponding order at the carrier."`
	PartOf    ID           `json:"part_of,omitempty" doc:"The original order, if this order was split from another." example:"o-1007"`
	Comments  []Comment    `json:"comments,omitempty"`
	Documents []Link       `json:"documents,omitempty" doc:"Links to documents. A new link replaces one with the same name."`
	Services  []Service    `json:"services,omitempty" doc:"The latest state of each related service, such as E911 and CNAM."`
}

// Contact is a customer's address for messages.
type Contact struct {
	Address string `json:"address,omitempty" doc:"Where to send messages, such as an email address or phone number." example:"ann@example.com"`
	Name    string `json:"name,omitempty" example:"Ann Lee"`
}

// CarrierLink is how an order is found at its carrier.
type CarrierLink struct {
	Carrier    string `json:"carrier,omitempty" example:"bandwidth"`
	ID         string `json:"id,omitempty" doc:"The carrier's order ID."`
	SupportKey string `json:"support_key,omitempty" doc:"The reference number to give the carrier's porting team."`
	URL        string `json:"url,omitempty" doc:"The order's page in the carrier's portal."`
}

// Comment is what somebody said of an order.
type Comment struct {
	At   time.Time `json:"at,omitzero"`
	By   string    `json:"by,omitempty"`
	Text string    `json:"text"`
	ID   string    `json:"id,omitempty" doc:"The carrier's comment ID, for a comment imported from the carrier."`
}

// Link is a paper that lies elsewhere.
type Link struct {
	Name   string    `json:"name" doc:"The document's name. The link of a document named 'loa' is sent to the customer for signing." example:"loa"`
	URL    string    `json:"url"`
	SHA256 string    `json:"sha256,omitempty" doc:"The SHA-256 hash of the document, in hex."`
	At     time.Time `json:"at,omitzero"`
	By     string    `json:"by,omitempty"`
}

// Service is how far a thing beside the calls has come.
type Service struct {
	Service ServiceName  `json:"service" enum:"e911,cnam,messaging,directory,forwarding"`
	State   ServiceState `json:"state" enum:"open,ordered,confirmed,failed,not_needed,waived" doc:"The service's state. With 'waived', the operator accepts responsibility and must give a reason in the detail field."`
	Detail  string       `json:"detail,omitempty"`
	At      time.Time    `json:"at,omitzero"`
	By      string       `json:"by,omitempty"`
}

// ServiceName is a thing beside the calls, as the checklist has it.
type ServiceName string

// ServiceState is how far it has come.
type ServiceState string

func (ServiceName) words() []string {
	return []string{"e911", "cnam", "messaging", "directory", "forwarding"}
}

func (ServiceState) words() []string {
	return []string{"open", "ordered", "confirmed", "failed", "not_needed", "waived"}
}

// Task is what the checklist of an order has for a state.
func (s ServiceState) Task() TaskState {
	switch s {
	case "confirmed":
		return Done
	case "not_needed", "waived":
		return NotNeeded
	}
	return Open
}

// task is the place of a service in the checklist.
func (c *Checklist) task(s ServiceName) *TaskState {
	switch s {
	case "e911":
		return &c.Emergency
	case "cnam":
		return &c.CallerName
	case "messaging":
		return &c.Messaging
	case "directory":
		return &c.Directory
	case "forwarding":
		return &c.Forwarding
	}
	return nil
}

// TaskOf is what a checklist has for a service, "" for nothing and for an unknown one.
func TaskOf(c *Checklist, s ServiceName) TaskState {
	if task := c.task(s); task != nil {
		return *task
	}
	return ""
}

// Tasks are the states of all services. A checklist that was edited since a service had its
// last state is right.
func (d *Details) Tasks(c *Checklist) []Service {
	var all []Service
	for _, name := range ServiceName("").words() {
		s := Service{Service: ServiceName(name), State: "open"}
		task := *c.task(s.Service)
		switch task {
		case Done:
			s.State = "confirmed"
		case NotNeeded:
			s.State = "not_needed"
		}
		i := slices.IndexFunc(d.Services, func(have Service) bool { return have.Service == s.Service })
		if i >= 0 && (d.Services[i].State.Task() == task || task == "" && d.Services[i].State.Task() == Open) {
			s = d.Services[i]
		}
		all = append(all, s)
	}
	return all
}

// Add takes over what is new, said by somebody at an instant. The error is Mistakes.
func (d Details) Add(more Details, by string, now time.Time) (Details, error) {
	if err := more.Check(); err != nil {
		return d, err
	}
	if more.Contact != nil {
		d.Contact = more.Contact
	}
	if more.AtCarrier != nil {
		d.AtCarrier = more.AtCarrier
	}
	if more.PartOf != "" {
		d.PartOf = more.PartOf
	}
	d.Comments, d.Documents, d.Services = slices.Clone(d.Comments), slices.Clone(d.Documents), slices.Clone(d.Services)
	for _, c := range more.Comments {
		if c.ID != "" && slices.ContainsFunc(d.Comments, func(have Comment) bool { return have.ID == c.ID }) {
			continue // a carrier's, read again
		}
		if c.ID == "" || c.At.IsZero() {
			c.At = now.UTC()
		}
		if c.ID == "" || c.By == "" {
			c.By = by
		}
		d.Comments = append(d.Comments, c)
	}
	d.Comments = d.Comments[max(0, len(d.Comments)-maxComments):]
	for _, l := range more.Documents {
		l.At, l.By = now.UTC(), by
		d.Documents = put(d.Documents, l, func(have Link) bool { return have.Name == l.Name })
	}
	if len(d.Documents) > maxDocuments {
		return d, Mistakes{{Path: "documents", Problem: fmt.Sprintf("an order can have at most %d documents", maxDocuments), Remedy: "to replace a document that you no longer need, reuse its name"}}
	}
	for _, s := range more.Services {
		s.At, s.By = now.UTC(), by
		d.Services = put(d.Services, s, func(have Service) bool { return have.Service == s.Service })
	}
	return d, nil
}

// put writes a value in the place of the one that it replaces, else at the end.
func put[T any](all []T, v T, same func(T) bool) []T {
	if i := slices.IndexFunc(all, same); i >= 0 {
		all[i] = v
		return all
	}
	return append(all, v)
}

// Check says everything that is wrong with details: the error is Mistakes.
func (d *Details) Check() error {
	r := newReport()
	if c := d.Contact; c != nil {
		line(r.under("contact"), "address", c.Address, maxAddress)
		line(r.under("contact"), "name", c.Name, maxAddress)
	}
	if c := d.AtCarrier; c != nil {
		at := r.under("at_carrier")
		line(at, "carrier", c.Carrier, maxAddress)
		line(at, "id", c.ID, maxAddress)
		line(at, "support_key", c.SupportKey, maxAddress)
		if c.URL != "" {
			link(at, "url", c.URL)
		}
	}
	if d.PartOf != "" {
		name(r, "part_of", string(d.PartOf))
	}
	for i, c := range d.Comments {
		needText(r.under(fmt.Sprintf("comments[%d]", i)), "text", c.Text)
	}
	for i, l := range d.Documents {
		at := r.under(fmt.Sprintf("documents[%d]", i))
		name(at, "name", l.Name)
		link(at, "url", l.URL)
		if sum, err := hex.DecodeString(l.SHA256); l.SHA256 != "" && (err != nil || len(sum) != 32) {
			at.add("sha256", quote(l.SHA256)+" is not a SHA-256 hash", "use the 64 hex digits that sha256sum prints")
		}
	}
	for i, s := range d.Services {
		at := r.under(fmt.Sprintf("services[%d]", i))
		word(at, "service", s.Service)
		word(at, "state", s.State)
		if texts(at, "detail", s.Detail); s.State == "waived" && strings.TrimSpace(s.Detail) == "" {
			at.add("detail", "missing", "explain why the service is waived, and who agreed to it")
		}
	}
	return r.err()
}

// line wants a text that can stand in one line of a letter's head.
func line(r report, key, s string, most int) {
	switch {
	case len(s) > most:
		r.addf(key, "shorten it", "%d bytes exceed the limit of %d", len(s), most)
	case strings.ContainsFunc(s, func(c rune) bool { return !unicode.IsPrint(c) }), s != strings.TrimSpace(s):
		r.add(key, quote(s)+" contains an unprintable character, or a leading or trailing space", "retype it")
	}
}

func link(r report, key, s string) {
	u, err := url.Parse(s)
	switch {
	case err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || len(s) > maxLink:
		r.add(key, quote(s)+" is not a valid URL", "use the form https://host/path")
	case u.User != nil:
		r.add(key, "the URL contains credentials", "remove them, because anyone who can view the order can see this link")
	}
}
