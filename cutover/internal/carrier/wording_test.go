package carrier

import (
	"testing"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

func TestUpgradeDoesNotRepeatARejection(t *testing.T) {
	// What release 09cfe21 stored for each code.
	for code, correct := range map[string]string{
		"AUTH_PERSON_MISMATCH":             "the authorised person",
		"ENTITY_NAME_MISMATCH":             "the name of the company",
		"MAIN_BTN_PORTING":                 "the new billing number of what stays behind",
		"PORTING_ORDER_SPLIT_REQUIRED":     "the order: split it",
		"PORT_TYPE_INCORRECT":              "whether the whole account leaves (scope)",
		"PHONE_NUMBER_HAS_SPECIAL_FEATURE": "the feature, with the losing provider",
		"FOC_REJECTED":                     "the date",
	} {
		s := newStory("telnyx")
		if _, err := s.line("is exception | fault=" + code + ":no match ->"); err != nil || s.ours.PortingState != routing.Rejected {
			t.Fatalf("%s: the order is %s: %v", code, s.ours.PortingState, err)
		}
		stored := "telnyx: " + code + ": no match; correct " + correct
		s.ours.Exceptions[0].Reason = stored
		if s.ours.Validation.State == order.Failed {
			s.ours.Validation.Detail = stored
		}
		if events, err := s.follow(); err != nil || len(events) > 0 {
			t.Errorf("%s: the same rejection causes %+v, %v", code, events, err)
		}
		s.ours.Exceptions[0].Reason = "telnyx: another reason"
		if events, err := s.follow(); err != nil || len(events) != 1 {
			t.Errorf("%s: a different rejection causes %+v, %v", code, events, err)
		}
	}
}
