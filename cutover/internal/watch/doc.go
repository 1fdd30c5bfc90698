// Package watch answers: does the side that has just got the numbers work, and may they go
// back without a person?
//
// It is a quiet package: figures in, a verdict out. There are two kinds of figures. Test calls
// are placed by every edge, and say within seconds whether a side answers and is heard. Calls
// of customers say whether they fare worse than before the flip; they are too few at most
// numbers to say so soon, and callers whom nobody knows can make them up. So only test calls can prove that a
// side is broken, and customers' calls call a person.
//
// # The statistic
//
// Both kinds are tested with the Shiryaev-Roberts procedure for a change in the share of failed
// calls. After each call R becomes (1 + R) times the likelihood ratio of that call, "broken" against
// "ordinary", and the side is suspected when R reaches a limit. It was chosen because
//
//   - it decides after each call, so a broken side is found after a dozen calls and not after a
//     fixed sample;
//   - a side may break a while after the flip. Wald's sequential probability ratio test ends with
//     "it works" and does not look again; this one goes on;
//   - R - n is a martingale while calls fail ordinarily, so that by Doob's inequality the chance
//     of a false alarm within n calls is at most n/limit, whatever the calls before were;
//   - few calls cannot decide: each adds a bounded factor, and without calls R stays as it is.
//
// References: A. N. Shiryaev, On optimum methods in quickest detection problems (1963);
// S. W. Roberts, A comparison of some control chart procedures (1966); M. Pollak, Optimal
// detection of a change in distribution (1985).
//
// What counts as ordinary is never less than 30 % of test calls and 35 % of customers' calls;
// where the old side did worse than that before the flip, its share is taken.
//
// The statistic counts a caller once, however often they redial. A separate rule covers the caller
// who keeps failing while no other call gets through; see streak.
package watch
