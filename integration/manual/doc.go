// Package manual tests that the commands in the manual and the README work as printed.
//
// Each page runs top to bottom against its own edge and Redis, in private network and mount
// namespaces, so printed addresses and paths need no rewriting. Only example IDs, placeholders
// and dates are replaced. Every prompt is answered with "y", and every command must exit with
// code 0 unless its comment starts with "exits with code N".
//
// Every line of an sh block is a command. So is inline code that starts with a program's name,
// unless it repeats or names a command that an sh block runs.
//
// A new command runs without any change here. If it needs an order or a file, add that to
// scripts. If it cannot run in a test, add it to exceptions.
package manual
