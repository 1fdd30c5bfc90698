//go:build !linux

package testenv

import "syscall"

// DieWithParent returns default attributes: only Linux has a parent-death signal.
func DieWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{} }
