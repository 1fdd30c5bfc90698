package change

import (
	"context"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

// ArmRequest is an operator's instruction to arm a cutover as soon as a second person approves it.
// Like an approval, it is bound to one proposal and is good for one arming.
type ArmRequest struct {
	Digest     order.Digest `json:"digest"`
	By         order.Person `json:"by"`
	Credential string       `json:"credential,omitempty"`
	Reason     string       `json:"reason,omitempty"`
	At         time.Time    `json:"at"`
}

// RequestApproval stores an ArmRequest for the cutover as it is in st.
func (s *Service) RequestApproval(ctx context.Context, by order.Person, st *State, reason string) error {
	q := &ArmRequest{order.ToArm(st.Order(), st.Plan()).Digest(), by, s.Rules().Credential(by.Name), reason, s.now()}
	_, err := s.approvals.Update(ctx, string(st.ID()), func(doc *docstore.Doc[Approvals]) (ledger.Note, error) {
		doc.Value.Request = q
		return st.Note("approval_requested", by.Name, docstore.Detail(docstore.Fields{"digest": q.Digest, "reason": reason})), nil
	})
	return err
}

func (s *Service) validRequest(st *State, q *ArmRequest) *ArmRequest {
	if q == nil || !st.Allows(order.ArmAction) || !q.At.After(st.OrderDoc.Value.Armed[st.ID()]) ||
		s.Rules().Revoked(q.By, q.Credential) != "" || q.Digest != order.ToArm(st.Order(), st.Plan()).Digest() {
		return nil
	}
	return q
}
