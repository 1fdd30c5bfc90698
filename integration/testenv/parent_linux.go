package testenv

import "syscall"

// DieWithParent returns the attributes of a process that must not outlive a killed test.
func DieWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
