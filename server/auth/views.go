package auth

import (
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// UserRef is a user's ID and name.
type UserRef struct {
	ID   string `json:"id" doc:"the user's login"`
	Name string `json:"name" doc:"the user's personal name, for display"`
}

// Represented is a user for whom the session may act (代理).
type Represented struct {
	User  string           `json:"user" doc:"the login of the represented person"`
	Name  string           `json:"name" doc:"the name of the represented person"`
	Until string           `json:"until" doc:"the last civil day of the delegation, inclusive"`
	Kinds []procedure.Kind `json:"kinds" doc:"the procedures that the delegation covers; empty for every procedure"`
}

// Me describes the session: the user, the active post, and what the user may open.
type Me struct {
	User       UserRef       `json:"user" doc:"the person who is signed in"`
	Posts      []record.Post `json:"posts" doc:"the posts that the user holds"`
	Active     record.Post   `json:"active" doc:"the post in which the session acts"`
	Represents []Represented `json:"represents" doc:"the people for whom the session may act (代理)"`
	May        MeRights      `json:"may" doc:"the session's rights beyond its tasks and cases"`
	Menu       []string      `json:"menu" enum:"desk,overview,launch,cases,meeting,votes,elections,contracts,lists,notices,registers,ops,burden,indicators,definitions,admin" doc:"the entries of the console's menu that the session may open"`
	First      string        `json:"first,omitempty" enum:"password,factor" doc:"the step that has to be taken before anything else: every other route refuses"`
	Demo       bool          `json:"demo" doc:"whether the server is a demo"`
	Now        time.Time     `json:"now" doc:"the present case time, which in a demo differs from real time"`
	Counts     record.Counts `json:"counts" doc:"the counters of the workbench (工作台)"`

	Fictional   bool `json:"fictional,omitempty" doc:"whether this is the demo's fictional district, and not a training or a real one"`
	NeedsPhrase bool `json:"needs_phrase,omitempty" doc:"whether the user is asked to set the recovery phrase of the backups; no route refuses for that"`
}

// MeRights are the permissions that only some posts have.
type MeRights struct {
	Operate  bool `json:"operate" doc:"whether the session may act on stuck work (运行监控)"`
	KeepList bool `json:"keep_list" doc:"whether the session may import the list of its own district"`
	Buy      bool `json:"buy" doc:"whether the session may register contracts on services"`
	Audit    bool `json:"audit" doc:"whether the session may read the record of what is done outside of cases (操作日志)"`
}

// OwnSession is one of the caller's sessions.
type OwnSession struct {
	ID      string    `json:"id"`
	Here    bool      `json:"here" doc:"whether this is the session that asks"`
	Since   time.Time `json:"since"`
	Seen    time.Time `json:"seen" doc:"the time of the last use, to the minute"`
	From    string    `json:"from" doc:"the network address of the session; empty if it is not known"`
	Browser string    `json:"browser"`
}

// FactorView is the state of the caller's second factor (动态口令).
type FactorView struct {
	On         bool       `json:"on"`
	Since      *time.Time `json:"since,omitempty"`
	Recoveries int        `json:"recoveries" doc:"the number of recovery codes that are left"`
	Needed     bool       `json:"needed" doc:"whether the user's posts require a second factor"`
}

// FactorOffer is a new secret for an authenticator app. It takes effect once the user has entered a code for it.
type FactorOffer struct {
	Key string `json:"key" doc:"the key in base32, to be typed"`
	URL string `json:"url" doc:"the URL for the QR code"`
}

// Recoveries are new recovery codes, which are shown once.
type Recoveries struct {
	Codes []string `json:"codes"`
}

// SignInRules is the installation's policy for passwords and second factors. It is both input and output.
type SignInRules struct {
	Factor   bool `json:"factor" doc:"whether operators, administrators and auditors must have a second factor"`
	Days     int  `json:"days" minimum:"0" maximum:"3650" doc:"the number of days after which a password must be changed; 0: never"`
	Previous int  `json:"former" minimum:"0" maximum:"10" doc:"the number of former passwords that cannot be used again"`

	Initial *bool `json:"initial,omitempty" doc:"whether the holder of a new account must change its password first; absent: true"`
	Again   *bool `json:"again,omitempty" doc:"whether a user without a second factor gives the password again before what cannot be undone; absent: true"`
	rest.Revised
}

// DemoAccount is a fictitious account of the demo.
type DemoAccount struct {
	Login    string         `json:"login" doc:"the login to send to POST /session"`
	Name     string         `json:"name" doc:"the name of the fictitious person"`
	Unit     string         `json:"unit" doc:"the unit's code, as in a task's holder"`
	UnitName string         `json:"unit_name" doc:"the name of the person's unit"`
	Role     procedure.Role `json:"role" doc:"the role's code, as in a task's holder"`
	RoleName string         `json:"role_name" doc:"the Chinese title of the person's post"`
	Password string         `json:"password,omitempty" doc:"the password to send to POST /session"`
	Busy     bool           `json:"busy,omitempty" doc:"whether the past of the demonstration is still being played in this person's name"`
}

// Delegations are the delegations that the caller has given and received.
type Delegations struct {
	Given    []record.Delegation `json:"given"`
	Received []record.Delegation `json:"received"`
}
