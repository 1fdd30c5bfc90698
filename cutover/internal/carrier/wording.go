package carrier

import "strings"

// formerWording translates the reasons that releases up to 09cfe21 stored in orders.
var formerWording = strings.NewReplacer(
	"; correct the authorised person", "; correct the name of the authorized person",
	"; correct the name of the company", "; correct the business name",
	"; correct the new billing number of what stays behind", "; correct the new billing telephone number for the numbers that stay",
	"; correct the order: split it by date", "; correct the order by splitting it by FOC date",
	"; correct the order: split it", "; correct the order by splitting it",
	"; correct whether the whole account leaves (scope)", "; correct the port type (full or partial)",
	"; correct the feature, with the losing provider", "; correct the special feature with the losing provider",
	"; correct the date", "; correct the requested FOC date",
	"; ask its port desk what to correct", "; ask the carrier's porting team what to correct",
	" again, and its date no longer counts", " again, so its FOC date is no longer valid",
	" is disputed at the registry", " is in conflict at the NPAC",
)

// sameReason reports whether a stored reason equals the current one, apart from its wording.
// A changed reason is recorded again and sent to the customer, which an upgrade must not cause.
func sameReason(stored, current string) bool {
	return stored == current || formerWording.Replace(stored) == current
}
