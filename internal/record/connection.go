package record

import (
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Connection is an external system that the steps of a district's own procedures call or wait for. The procedures
// refer to it by its name, which never changes.
type Connection struct {
	ID       string
	District string
	Name     string
	Account  string // the code of the service account with which the system answers; empty: it does not
	Disabled bool
	Revision int64 // 0: it is not stored yet
	Endpoint
	// Lost means that no key of the installation decrypts the Endpoint, which is then empty.
	Lost bool
}

// FindConnection returns the first connection with a name.
func FindConnection(all []Connection, name string) (Connection, bool) {
	return slicex.Find(all, func(c Connection) bool { return c.Name == name })
}

// ErrConnectionChanged returns the refusal of a change to a connection that somebody else has changed meanwhile.
func ErrConnectionChanged() *procedure.Error {
	return procedure.Errorf(procedure.Conflict, "connection.moved",
		"该外部系统已被他人修改，您的修改未保存。请刷新页面后查看。")
}

// Endpoint is where and how a system is called. It is stored encrypted.
type Endpoint struct {
	URL    string `json:"url,omitempty"`
	Secret string `json:"secret,omitempty"` // signs requests, in the form of Standard Webhooks
	Token  string `json:"token,omitempty"`  // is sent as a bearer token
}

// CallFailure says why a call has not arrived. Reason has no secret and nothing that the receiver wrote.
type CallFailure struct {
	Reason string
	// Transient: another attempt may succeed without anybody changing anything.
	Transient  bool
	RetryAfter time.Duration // as the receiver asked
}

func (f *CallFailure) Error() string { return f.Reason }
