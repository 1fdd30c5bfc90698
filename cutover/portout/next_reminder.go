package portout

import "time"

// NextReminder returns when Due next yields a reminder, or the zero time if it never will.
func (r *Request) NextReminder() time.Time {
	if r.Reminded >= TooLate || r.Answer != nil && !r.Answer.Told.IsZero() {
		return time.Time{}
	}
	return r.at(r.Reminded + 1)
}
