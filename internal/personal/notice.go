// Package personal is the inventory of personal data (个人信息): which database column holds what about whom, for
// what purpose, who reads it, how long it is kept and how it is protected. The store's tests fail for a column that
// it does not list.
package personal

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"sync"
)

// Audience is the group that a privacy notice (个人信息告知) addresses.
type Audience string

// The audiences, who read their notice before they choose, register or sign in.
const (
	Resident Audience = "resident"
	Reporter Audience = "reporter" // a resident who reports a problem
	// Applicant is a resident who files any other procedure. Version 1 is the reporter's, which
	// applicants were shown too.
	Applicant Audience = "applicant"
	// Complainer is a resident whose case is hidden from the community. Version 1 is the reporter's, which
	// complainers were shown too.
	Complainer Audience = "complainer"
	Objector   Audience = "objector" // somebody who objects to a notice on display
	Supplier   Audience = "supplier"
	Official   Audience = "official"
)

// Notice is one version of a privacy notice.
type Notice struct {
	Version int    `json:"version" doc:"the version of the privacy notice, from 1; sent back with what somebody does after reading it"`
	Text    string `json:"text" doc:"the wording of the privacy notice, in Chinese"`
}

//go:embed notices.json
var noticesJSON []byte

// noticeTexts are all versions of each notice, the oldest first. One that somebody may have read never changes: a new
// text is added behind it.
var noticeTexts = sync.OnceValue(func() map[Audience][]string {
	all := map[Audience][]string{}
	if err := json.Unmarshal(noticesJSON, &all); err != nil {
		panic(fmt.Errorf("read the notices about personal data: %w", err)) // a test reads the same file
	}
	return all
})

// CurrentNotice returns the current privacy notice of an audience.
func CurrentNotice(a Audience) Notice {
	return NoticeVersion(a, len(noticeTexts()[a]))
}

// NoticeVersion returns a version of an audience's privacy notice, or the zero value if there is none.
func NoticeVersion(a Audience, version int) Notice {
	if version < 1 || version > len(noticeTexts()[a]) {
		return Notice{}
	}
	return Notice{version, noticeTexts()[a][version-1]}
}
