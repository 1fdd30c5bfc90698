package carriersim

import (
	"encoding/xml"
	"fmt"
	"html"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// bandwidth answers in v2, with numbers in E.164, as the examples of /accounts/{accountId}/portins/{orderid} at
// https://dev.bandwidth.com/docs/numbers/porting/port-ins/stand-alone show it, with their blanks.
func (c *Carrier) bandwidth(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/xml")
	switch path.Base(r.URL.Path) {
	case "portins":
		c.bandwidthList(w, r)
		return
	case "subscriptions":
		fmt.Fprintf(w, "<SubscriptionsResponse><Subscriptions><Subscription><SubscriptionId>7</SubscriptionId><OrderType>portins</OrderType>"+
			"<CallbackSubscription><URL>%s</URL></CallbackSubscription></Subscription></Subscriptions></SubscriptionsResponse>", html.EscapeString(c.webhookURL()))
		return
	}
	_, id, _ := strings.Cut(r.URL.Path, "/portins/")
	id, notes := strings.CutSuffix(id, "/notes")
	id, activation := strings.CutSuffix(id, "/activationStatus")
	o, ok := c.get(id)
	if !ok {
		http.Error(w, "<LnpOrderResponse/>", http.StatusNotFound)
		return
	}
	switch {
	case activation:
		fmt.Fprint(w, "<ActivationStatusResponse><ActivationStatus><ActivatedTelephoneNumbersList>")
		for _, n := range o.Numbers {
			if n.Status == "activated" {
				fmt.Fprintf(w, "<TelephoneNumber>%s</TelephoneNumber>", n.Number)
			}
		}
		fmt.Fprint(w, "</ActivatedTelephoneNumbersList></ActivationStatus></ActivationStatusResponse>")
	case notes && len(o.Comments) == 0:
		w.WriteHeader(http.StatusNoContent)
	case notes:
		_, _ = w.Write(bandwidthNotes(&o))
	default:
		_, _ = w.Write(bandwidthOrder(&o))
	}
}

// bandwidthList names a page by the ID of its first order, and the first page by "1".
func (c *Carrier) bandwidthList(w http.ResponseWriter, r *http.Request) {
	all, first := c.list(), r.URL.Query().Get("page")
	size, err := strconv.Atoi(r.URL.Query().Get("size"))
	if err != nil || first == "" {
		http.Error(w, "page and size are required", http.StatusBadRequest)
		return
	}
	drafts := r.URL.Query().Get("status") == "draft"
	all = slices.DeleteFunc(all, func(o Order) bool { return (o.Status == "DRAFT") != drafts || first != "1" && o.ID < first })
	fmt.Fprintf(w, "<LNPResponseWrapper><TotalCount>%d</TotalCount><Links>", len(all))
	if len(all) > size {
		fmt.Fprintf(w, `<next>Link=&lt;http://%s/v1.0/accounts/20/portins?page=%s&amp;size=%d&gt;;rel="next";</next>`, html.EscapeString(r.Host), all[size].ID, size)
	}
	fmt.Fprint(w, "</Links>")
	for i := range min(size, len(all)) {
		fmt.Fprintf(w, "<lnpPortInfoForGivenStatus><OrderId>%s</OrderId><ProcessingStatus>%s</ProcessingStatus></lnpPortInfoForGivenStatus>", all[i].ID, all[i].Status)
	}
	fmt.Fprint(w, "</LNPResponseWrapper>")
}

// bandwidthNotes are as "List port-in order notes" at https://dev.bandwidth.com/apis/numbers-apis/porting/
// shows them. There is no content where there are none.
func bandwidthNotes(o *Order) []byte {
	var b strings.Builder
	b.WriteString("<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n<Notes>\n")
	for i, text := range o.Comments {
		fmt.Fprintf(&b, "<Note>\n<Id>%d</Id>\n<UserId>smckinnon</UserId>\n<Description>", 87037+i)
		_ = xml.EscapeText(&b, []byte(text))
		b.WriteString("</Description>\n<LastDateModifier>2026-02-02T10:00:00.000Z</LastDateModifier>\n</Note>\n")
	}
	b.WriteString("</Notes>\n")
	return []byte(b.String())
}

func bandwidthOrder(o *Order) []byte {
	var b strings.Builder
	tag := func(name, value string) {
		fmt.Fprintf(&b, "    <%s>\n        ", name)
		_ = xml.EscapeText(&b, []byte(value))
		fmt.Fprintf(&b, "\n    </%s>\n", name)
	}
	b.WriteString("<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n<LnpOrderResponse>\n")
	for _, f := range o.Faults {
		b.WriteString("<Errors>\n")
		tag("Code", f.Code)
		tag("Description", f.Text)
		b.WriteString("</Errors>\n")
	}
	tag("ProcessingStatus", o.Status)
	tag("CustomerOrderId", o.Customer)
	if o.Billing != "" {
		tag("BillingTelephoneNumber", o.Billing)
	}
	b.WriteString("<ListOfPhoneNumbers>\n")
	for _, n := range o.Numbers {
		tag("PhoneNumber", n.Number)
	}
	b.WriteString("</ListOfPhoneNumbers>\n")
	tag("LosingCarrierName", o.Losing)
	tag("OrderCreateDate", "2026-02-01T13:37:06.323Z")
	tag("LastModifiedDate", o.Updated.UTC().Format(time.RFC3339Nano))
	if !o.Due.IsZero() {
		tag("ActualFocDate", o.Due.UTC().Format(time.DateOnly))
	}
	if !o.Unbound {
		tag("SiteId", "2857")
		tag("PeerId", Connection)
	}
	tag("Triggered", strconv.FormatBool(o.OnDemand))
	tag("PartialPort", fmt.Sprint(o.Partial))
	b.WriteString("</LnpOrderResponse>\n")
	return []byte(b.String())
}
