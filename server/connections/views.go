package connections

// ConnectionList is a district's connections, and the service accounts that can answer for one.
type ConnectionList struct {
	Items    []ConnectionView    `json:"items"`
	Accounts []ConnectionAccount `json:"accounts"`
}

// ConnectionAccount is a service account that may answer tasks.
type ConnectionAccount struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// ConnectionView is a connection without its secrets.
type ConnectionView struct {
	ID       string   `json:"id"`
	Revision int64    `json:"revision" doc:"the revision to be sent with every change"`
	Name     string   `json:"name"`
	URL      string   `json:"url"`
	HasToken bool     `json:"has_token"`
	Account  string   `json:"account"`
	Disabled bool     `json:"disabled"`
	UsedBy   []string `json:"used_by" doc:"the procedures whose version in force, or whose running cases, use it"`
	Problem  string   `json:"problem,omitempty" doc:"the reason why the connection cannot be called, or cannot answer"`
}

// ConnectionSettings are what can be changed of a connection.
type ConnectionSettings struct {
	URL      string  `json:"url,omitempty" maxLength:"1000" doc:"the URL to call; absent if the connection is not called"`
	Token    *string `json:"token,omitempty" maxLength:"2000" doc:"the token that is sent as a bearer token; absent: unchanged; empty: none"`
	Account  string  `json:"account,omitempty" maxLength:"40" doc:"the code of the service account that answers; absent: none does"`
	Disabled bool    `json:"disabled,omitempty"`
}

// NewConnection is a connection to register.
type NewConnection struct {
	Name string `json:"name" maxLength:"100"`
	ConnectionSettings
}

// ConnectionChange replaces the settings of a connection.
type ConnectionChange struct {
	Revision  int64 `json:"revision"`
	NewSecret bool  `json:"new_secret,omitempty" doc:"whether to replace the signing secret"`
	ConnectionSettings
}

// SavedConnection is the result of a change.
type SavedConnection struct {
	ID       string `json:"id"`
	Revision int64  `json:"revision"`
	Secret   string `json:"secret,omitempty" doc:"a new signing secret; it is not shown again"`
}

// ConnectionTrial is the result of a test message.
type ConnectionTrial struct {
	Arrived bool   `json:"arrived"`
	Reason  string `json:"reason,omitempty"`
}
