package personal

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"sync"
)

// Audience is whom a notice tells what becomes of his data (个人信息告知).
type Audience string

// The audiences, who read their notice before they choose, register or sign in.
const (
	Resident Audience = "resident"
	Reporter Audience = "reporter" // a resident who files a case
	Supplier Audience = "supplier"
	Official Audience = "official"
)

// Notice is one version of what an audience is told.
type Notice struct {
	Version int    `json:"version" doc:"from 1; sent back with what somebody does after reading it"`
	Text    string `json:"text"`
}

//go:embed notices.json
var told []byte

// texts are all versions of each notice, the oldest first. One that somebody may have read never changes: a new text is added behind it.
var texts = sync.OnceValue(func() map[Audience][]string {
	all := map[Audience][]string{}
	if err := json.Unmarshal(told, &all); err != nil {
		panic(fmt.Errorf("read the notices about personal data: %w", err)) // a test reads the same file
	}
	return all
})

// Newest is what an audience is told today.
func Newest(a Audience) Notice {
	return Told(a, len(texts()[a]))
}

// Told is a version of what an audience was told; the zero value where there is none such.
func Told(a Audience, version int) Notice {
	if version < 1 || version > len(texts()[a]) {
		return Notice{}
	}
	return Notice{version, texts()[a][version-1]}
}
