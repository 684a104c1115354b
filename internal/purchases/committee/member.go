// Package committee supports the committee that scores the offers for a purchase, up to the submission of its report.
// It keeps the personal links through which members score online, their marks (scores), and which members were
// replaced. It also finds signs of collusion among the offers.
package committee

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// Error codes. They are stable, and the pages and the API expose them.
const (
	CodeMember   = "committee.member"
	CodeReason   = "committee.reason"
	CodeLink     = "committee.link"
	CodeMarks    = "committee.marks"
	CodeSending  = "committee.sending"
	CodeOwnMarks = "committee.own_marks" // a report changes or leaves out what a member has entered
)

// LinkLife is how long a link works.
const LinkLife = 24 * time.Hour

// Limits on what one committee stores.
const (
	MaxMembers = 100
	maxSaves   = 200
	maxReason  = 300
)

// Meeting identifies the evaluation of one round of offers.
type Meeting struct {
	Case  string
	Round int
}

// Member is a member of a committee who was given a link, or was replaced.
type Member struct {
	ID      string                 `json:"-"`
	Meeting Meeting                `json:"-"`
	Name    string                 `json:"name"`
	Expert  bool                   `json:"expert,omitempty"` // drawn as an expert
	Link    *Link                  `json:"link,omitempty"`
	Sheets  []purchases.ScoreSheet `json:"sheets,omitempty"`
	// of all bidders in the order of the opening, as Link and Sheets spell them
	Labels   []string `json:"labels,omitempty"`
	Asked    string   `json:"asked,omitempty"`    // what the member is asked to look at again
	Replaced string   `json:"replaced,omitempty"` // why the member was replaced; empty if not
	Reissued string   `json:"reissued,omitempty"` // why the member last got a new link after scoring
	History  []Entry  `json:"history"`
}

// Link lets one member score. The first browser in which the member declares independence keeps it.
type Link struct {
	Digest  string    `json:"digest"`            // digest of the link's secret
	Browser string    `json:"browser,omitempty"` // digest of that browser's cookie
	Until   time.Time `json:"until"`             // engine time
	// the round of the evaluation's stage: a repeated review needs new links
	Sitting  int                   `json:"sitting"`
	Criteria []purchases.Criterion `json:"criteria"`
	Bidders  []Bidder              `json:"bidders"`
}

// Bidder is a qualified bidder as a link shows it.
type Bidder struct {
	Label string `json:"label"`
	Name  string `json:"name"`
	Code  string `json:"code"`
}

// Entry is one step in a member's history.
type Entry struct {
	At   time.Time       `json:"at"`
	By   procedure.Actor `json:"by"`
	What string          `json:"what"`
	Text string          `json:"text,omitempty"`
}

// Act says who acts, and when in case time.
type Act struct {
	By procedure.Actor
	At time.Time
}

// Store stores members, encrypted.
type Store interface {
	// Members returns the members of a meeting, the earliest first.
	Members(ctx context.Context, m Meeting) ([]Member, error)
	// Member returns the member with an id, or the zero value if there is none.
	Member(ctx context.Context, id string) (Member, error)
	// ChangeMember applies change to the member of that name, or to a new one, under a lock. It stores nothing unless
	// the history has grown, and refuses while a command of the case is pending.
	ChangeMember(ctx context.Context, m Meeting, name string, change func(*Member) error) (Member, error)
}

// NewSecret returns 128 random bits as text.
func NewSecret() string { return rand.Text() }

func digest(secret string) string {
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:])
}

func matchesDigest(stored, secret string) bool {
	return subtle.ConstantTimeCompare([]byte(stored), []byte(digest(secret))) == 1
}

// MatchesSecret reports whether a secret is that of the member's link.
func (m *Member) MatchesSecret(secret string) bool {
	return m.Link != nil && matchesDigest(m.Link.Digest, secret)
}

// Declared reports whether the member has declared independence through the present link.
func (m *Member) Declared() bool { return m.Link != nil && m.Link.Browser != "" }

// UsedBy reports whether a cookie is that of the browser to which Declare has bound the member's scoring link.
func (m *Member) UsedBy(cookie string) bool {
	return m.Declared() && matchesDigest(m.Link.Browser, cookie)
}

func (m *Member) addHistory(a Act, what, text string) {
	m.History = append(m.History, Entry{At: a.At, By: a.By, What: what, Text: text})
}

// requireReason returns why with its white space collapsed. If why is empty, too long or invalid, it returns an error
// with the prompt ask.
func requireReason(why, ask string) (string, error) {
	why = strings.Join(strings.Fields(why), " ")
	if why == "" || utf8.RuneCountInString(why) > maxReason || !utf8.ValidString(why) ||
		strings.ContainsFunc(why, unicode.IsControl) {
		return "", procedure.Errorf(procedure.Invalid, CodeReason, "%s，最多 %d 字。", ask, maxReason)
	}
	return why, nil
}

// Invite gives the member a new scoring link in place of any earlier one, and stores the digest of secret. It refuses a
// replaced member. A new link allows changing the marks, so why is required if the member has scored.
func (m *Member) Invite(a Act, link Link, secret, why string) (err error) {
	if m.Replaced != "" {
		return procedure.Errorf(procedure.Conflict, CodeMember, "%s已被更换。如更换有误，请先撤销更换。", m.Name)
	}
	what, text := "发出打分链接", ""
	if len(m.Sheets) > 0 {
		if text, err = requireReason(why, m.Name+"已评分，请写明重新发送链接的原因"); err != nil {
			return err
		}
		what, m.Reissued = "打分以后重新发出链接", text
	}
	link.Digest, link.Browser = digest(secret), ""
	m.Link = &link
	m.addHistory(a, what, text)
	return nil
}

// RelabelSheets gives the member's sheets the present labels of the bidders, in the order of the opening, if a
// correction has changed their spelling. It leaves the link as it is.
func (m *Member) RelabelSheets(labels []string) {
	if len(labels) != len(m.Labels) {
		return
	}
	m.Sheets = slices.Clone(m.Sheets)
	for i, s := range m.Sheets {
		row := slices.Index(m.Labels, s.Bidder)
		if row >= 0 && !slices.Contains(labels, s.Bidder) && !slices.Contains(m.Labels, labels[row]) {
			m.Sheets[i].Bidder = labels[row]
		}
	}
}

// Revoke ends the link. Marks that were entered stay.
func (m *Member) Revoke(a Act) {
	if m.Link != nil {
		m.Link = nil
		m.addHistory(a, "收回打分链接", "")
	}
}

// AskToReview records a request that the member review the marks described in what. It refuses if the member has no
// link or no marks.
func (m *Member) AskToReview(a Act, what string) (err error) {
	if m.Link == nil || len(m.Sheets) == 0 {
		return procedure.Errorf(procedure.Conflict, CodeMember,
			"%s尚未在线评分，或链接已收回。如有需要，请重新发送链接。", m.Name)
	}
	if what, err = requireReason(what, "请写明需复核的内容"); err != nil {
		return err
	}
	m.Asked = what
	m.addHistory(a, "请本人复核", what)
	return nil
}

// Replace takes the member out of the committee: the link ends, and the marks do not count.
func (m *Member) Replace(a Act, why string) (err error) {
	if why, err = requireReason(why, "请写明更换的原因"); err != nil || m.Replaced != "" {
		return err
	}
	m.Replaced = why
	m.Link = nil
	m.Asked = ""
	m.addHistory(a, "更换", why)
	return nil
}

// Reinstate takes a mistaken replacement back. The member's marks count again.
func (m *Member) Reinstate(a Act, why string) (err error) {
	if why, err = requireReason(why, "请写明撤销更换的原因"); err != nil || m.Replaced == "" {
		return err
	}
	m.Replaced = ""
	m.addHistory(a, "撤销更换", why)
	return nil
}

// Declare records that the member has no tie to a bidder, and binds the link to the browser with that cookie. A
// repeat changes nothing.
func (m *Member) Declare(a Act, cookie string) {
	if !m.Declared() {
		m.Link.Browser = digest(cookie)
		m.addHistory(a, "声明没有利害关系", "")
	}
}

// Recuse removes a member who declares a tie to a bidder, as Replace does. tie describes the
// relationship, and is required.
func (m *Member) Recuse(a Act, tie string) (err error) {
	if tie, err = requireReason(tie, "请写明相关单位及关系"); err != nil {
		return err
	}
	m.Replaced = "本人声明有利害关系，回避：" + tie
	m.Link = nil
	m.Asked = ""
	m.addHistory(a, "声明有利害关系，回避", tie)
	return nil
}

// Score replaces the member's score sheets, clears m.Asked and logs the changes. It refuses once the history has
// maxSaves entries.
func (m *Member) Score(a Act, sheets []purchases.ScoreSheet) error {
	if slices.Equal(m.Sheets, sheets) && m.Asked == "" {
		return nil
	}
	if len(m.History) >= maxSaves {
		return procedure.Errorf(procedure.Conflict, CodeMarks, "保存次数已达上限，无法再修改。请联系经办人。")
	}

	var changes []string
	for _, s := range sheets {
		if !slices.Contains(m.Sheets, s) {
			changes = append(changes, s.Bidder+"："+s.Marks)
		}
	}

	for _, old := range m.Sheets {
		if !slices.ContainsFunc(sheets, func(s purchases.ScoreSheet) bool { return s.Bidder == old.Bidder }) {
			changes = append(changes, old.Bidder+"：清空")
		}
	}

	what := "打分"
	if len(changes) == 0 {
		what = "复核以后维持原来的分"
	}
	m.Sheets, m.Asked = sheets, ""
	m.addHistory(a, what, strings.Join(changes, "；"))
	return nil
}
