//go:build !nightly

package testenv

// Nightly reports whether the tests were built with the nightly tag, which selects the long proofs.
const Nightly = false
