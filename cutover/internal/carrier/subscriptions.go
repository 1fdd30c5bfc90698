package carrier

import (
	"encoding/json"
	"encoding/xml"
	"strings"
)

// FindWebhooks returns the path at which the API shows its webhook settings, or "" if it has none.
// Telnyx keeps the URL in each order.
func (r *Reader) FindWebhooks() string {
	switch r.Kind {
	case "telnyx":
		return r.FindOrders()
	case "bandwidth":
		return "accounts/" + r.Account + "/subscriptions"
	case "sinch":
		return "projects/" + r.Account + "/configuration"
	case "twilio":
		return "Porting/Configuration/Webhook"
	}
	return ""
}

// ReadWebhooks returns the URLs to which the carrier sends events about port orders.
func (r *Reader) ReadWebhooks(body []byte) (urls []string, err error) {
	add := func(url string) {
		if url = strings.Trim(url, "\" \t\r\n"); url != "" { // Bandwidth's example has quotes
			urls = append(urls, url)
		}
	}
	if len(body) == 0 {
		return nil, nil
	}
	if r.Kind == "bandwidth" {
		var list struct {
			All []struct {
				OrderType string
				URL       string `xml:"CallbackSubscription>URL"`
			} `xml:"Subscriptions>Subscription"`
		}
		err = xml.Unmarshal(body, &list)
		for _, s := range list.All {
			if stateKey(s.OrderType) == "portins" {
				add(s.URL)
			}
		}
		return urls, err
	}
	var settings struct {
		Sinch  string `json:"webhookUrl"`
		Twilio string `json:"port_in_target_url"`
		Telnyx []struct {
			URL string `json:"webhook_url"`
		} `json:"data"`
	}
	err = json.Unmarshal(body, &settings)
	add(settings.Sinch)
	add(settings.Twilio)
	for _, o := range settings.Telnyx {
		add(o.URL)
	}
	return urls, err
}
