// Package verify recounts a vote from its public export alone. It shares no code with the platform: parsing, counting
// and applying the rule are implemented a second time here, so that one bug cannot hide in both. Every check has a
// stable code and a Chinese title.
package verify

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

// Known holds what the reader obtained independently of the export. Without it an export can be shown to be consistent,
// but not to be the one that was published.
type Known struct {
	Key         string   // public key text, from the notice
	Checkpoints []string // signed notes, from the notice or a witness
	Receipts    []string // receipt files of voters who want their ballots looked up
}

// Report is the result of a recount.
type Report struct {
	Number   string   `json:"number"`
	Title    string   `json:"title"`
	Question string   `json:"question"`
	Rule     string   `json:"rule"` // title
	Counting string   `json:"counting"`
	Key      string   `json:"key"` // the key used to check signatures
	Checks   []Check  `json:"checks"`
	Voters   int64    `json:"voters"`
	Ballots  int64    `json:"ballots"` // the number of ballots, including replaced ones
	Totals   Totals   `json:"totals"`  // recounted
	Tests    []Result `json:"tests"`
	Outcome  string   `json:"outcome,omitempty"` // passed, rejected, invalid; empty when it could not be judged
	// Print is the fingerprint of the full roll, to be compared with the notice: it cannot be computed
	// from a masked roll.
	Print string `json:"fingerprint"`
	// AreasWithheld means that the export lacks the area of each choice: they are 0 in Totals, and Outcome rests on the
	// tests marked Withheld.
	AreasWithheld bool `json:"areas_withheld,omitempty"`
	// Late is how many ballots the export marks as received in time and entered after the close. SetAside is how many
	// paper ballots it says were not counted; they are not in the ledger.
	Late     int64 `json:"late,omitempty"`
	SetAside int64 `json:"set_aside,omitempty"`
	// Void means that the export marks the vote as voided after its count. Outcome is then that of the ballots,
	// and decides nothing.
	Void bool `json:"void,omitempty"`
}

// Result is one test of the rule, recomputed.
type Result struct {
	Key     string `json:"key"`
	Measure string `json:"measure"`
	Part    string `json:"part"`
	Whole   string `json:"whole"`
	Num     int64  `json:"num"`
	Den     int64  `json:"den"`
	Strict  bool   `json:"strict"`
	Left    int64  `json:"left"`
	Right   int64  `json:"right"`
	Met     bool   `json:"met"`
	Decides bool   `json:"decides"`
	// Withheld means that Left is not public and Met is as the export states it.
	Withheld bool `json:"withheld,omitempty"`
}

// OK reports whether every check that could be made passed. Warnings do not count; a check that a broken file made
// impossible always comes with one that failed.
func (r Report) OK() bool {
	return !slices.ContainsFunc(r.Checks, func(c Check) bool { return c.State == Failed })
}

// Verify recounts an export. An error means that reading failed; problems with the export itself are in the report.
func Verify(r io.Reader) (Report, error) { return Known{}.Verify(r) }

// Verify recounts an export, and also checks it against k's key and checkpoints and, only if the export is
// sealed, k's receipts.
func (k Known) Verify(r io.Reader) (Report, error) {
	v := recount{
		checks:    newChecks(),
		known:     k,
		voters:    map[[10]byte]int32{},
		sum:       sha256.New(),
		listsHash: sha256.New(),
	}
	if err := v.readExport(r); err != nil {
		return Report{}, err
	}
	if v.hasHeader {
		v.runFinalChecks()
	}
	return v.buildReport(), nil
}

// recount is the state of one recount. For a million voters and ballots it holds some 150 MB: the voters, the leaf
// hashes and times.
type recount struct {
	*checks
	known     Known
	head      header
	hasHeader bool
	verifier  note.Verifier // nil: the key could not be read
	key       string

	sum  hash.Hash   // the digest of all lines before the seal
	seal []byte      // the seal's line
	file *lineReader // knows whether an editor changed the encoding or line ends

	voters map[[10]byte]int32 // pseudonym: place in roll
	roll   []voter
	// listsHash is the running fingerprint of the masked roll, or of the two lists of a sealed export.
	listsHash hash.Hash
	masked    *maskedLine
	sealed    sealedVote

	leaves  []tlog.Hash
	times   []int64 // the times of the leaves, in microseconds
	latest  time.Time
	ballots int64
	closing *closeLeaf

	points []checkpointLine

	totals  Totals
	tests   []testResult
	outcome string
}

// voter is one voter with the ballot that counts.
type voter struct {
	Weight
	n      int64
	choice byte // y, n, a, or 0
	paper  bool // a signed ballot paper can never be replaced
	door   bool // signed at the door: only the voter's online ballot replaces it, and only in formatOverruled
	signed bool
}

// readExport reads all lines of the export into the recount. Malformed lines become findings; only a failed
// read is an error.
func (v *recount) readExport(r io.Reader) error {
	in := newLineReader(r)
	v.file = in
	v.begin(formatHeader, formatLines)
	text, err := in.next()
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, errTooLong) {
		return fmt.Errorf("read: %w", err)
	}
	if err != nil || !v.readHeader(text) {
		v.fail(formatHeader, "第一行不是 %s 格式的文件头", formatPlain)
		return nil
	}

	v.sum.Write(text)
	for section := sectionVoters; ; {
		text, err := in.next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case errors.Is(err, errTooLong):
			v.fail(formatLines, "第 %d 行太长", in.no+1)
			return nil
		case err != nil:
			return fmt.Errorf("read line %d: %w", in.no+1, err)
		}

		var l line
		if err := decodeLine(text, &l); err != nil {
			v.fail(formatLines, "第 %d 行读不懂", in.no)
			v.sum.Write(text)
			continue
		}

		now, one := l.section(v.head.Format)
		if !one || now < section {
			v.fail(formatLines, "第 %d 行种类不对，或者次序不对", in.no)
			v.sum.Write(text)
			continue
		}

		section = now
		if now == sectionMasked || now == sectionSeal {
			section++ // there is only one
		}
		if now == sectionSeal {
			v.seal = bytes.Clone(text)
			continue
		}

		v.sum.Write(text)
		v.addLine(l)
	}
}

func (v *recount) addLine(l line) {
	switch {
	case l.Voter != nil:
		v.addVoter(*l.Voter)
	case l.Masked != nil:
		v.masked = l.Masked
	case l.Listed != nil:
		v.addListedVoter(*l.Listed)
	case l.Ballot != nil:
		v.addListedBallot(*l.Ballot)
	case l.Lists != nil:
		v.sealed.lists = l.Lists
	case l.Leaf != nil:
		v.addLeaf(*l.Leaf)
	case l.Checkpoint != nil:
		v.points = append(v.points, *l.Checkpoint)
	}
}

// readHeader parses the first line and runs the checks that need only the header. It returns false if the
// line is no header.
func (v *recount) readHeader(text []byte) bool {
	h := &v.head
	if json.Unmarshal(text, h) != nil ||
		(h.Format != formatPlain && h.Format != formatOverruled && !isSealed(h.Format)) ||
		(h.AreasWithheld && h.Format != formatWithheld) {
		return false
	}

	v.hasHeader = true
	for _, part := range []struct {
		name    string
		missing bool
	}{
		{"表决编号", h.Number == ""},
		{"标题", h.Title == ""},
		{"表决事项", h.Question == ""},
		{"规则", h.Rule.ID == ""},
		{"清册核对码", h.Roll.Fingerprint == ""},
		{"清册总数", h.Roll.All.Heads <= 0},
		{"账本条数", h.Leaves <= 0},
		{"结果", h.Result.Outcome == "" || h.Result.Root == ""},
	} {
		if part.missing {
			v.fail(formatHeader, "文件头缺少%s", part.name)
		}
	}

	v.chooseKey()
	v.checkRule()
	v.begin(windowSane, rollWeight, ledgerIndex, ledgerSyntax, ledgerPoll, ballotChoice, closeLast)
	if !isSealed(h.Format) {
		v.begin(rollUnique, ledgerOrder, ballotRule, ballotVoter, ballotVersion, ballotRevision, ballotPaper,
			ballotWeight, ballotChannel, ballotWindow)
	}
	if h.Opens.IsZero() || !h.Opens.Before(h.Closes) {
		v.fail(windowSane, "开始 %s，截止 %s", formatTime(h.Opens), formatTime(h.Closes))
	}

	return true
}

// chooseKey sets v.key and v.verifier to the user's public key, or else the export's. Differing or foreign
// keys cause a finding.
func (v *recount) chooseKey() {
	v.begin(keyOrigin)
	h := v.head
	if h.Origin != "gongzhi/"+h.Number {
		v.fail(keyOrigin, "出处 %q 不是表决 %q 的", h.Origin, h.Number)
	}

	v.key = h.Verifier
	if v.known.Key != "" {
		v.begin(keyKnown)
		v.key = v.known.Key
		if v.known.Key != h.Verifier {
			v.fail(keyKnown, "文件中的公钥是 %s", h.Verifier)
		}
	} else {
		v.setSkipReason(keyKnown, "没有给出公钥：只能证明文件前后一致，不能证明由谁签发")
	}

	verifier, err := note.NewVerifier(v.key)
	if err != nil {
		v.fail(keyOrigin, "公钥格式不正确")
		return
	}

	if verifier.Name() != "gongzhi/"+h.Number {
		v.fail(keyOrigin, "公钥属于 %q", verifier.Name())
	}
	v.verifier = verifier
}

// checkRule checks that the header's rule is well formed and admits the vote's unit of counting.
func (v *recount) checkRule() {
	v.begin(ruleTests, ruleCounting)
	rule := v.head.Rule
	if len(rule.Tests) == 0 {
		v.fail(ruleTests, "规则没有任何检验")
	}

	keys := map[string]bool{}
	for _, t := range rule.Tests {
		if why := t.whyInvalid(); why != "" {
			v.fail(ruleTests, "检验 %q：%s", t.Key, why)
		} else if keys[t.Key] {
			v.fail(ruleTests, "检验 %q 重复", t.Key)
		}
		if t.Measure == "area" && v.head.Options.Counting != "owner" {
			v.fail(ruleTests, "检验 %q：不按业主计票，没有面积", t.Key)
		}
		keys[t.Key] = true
	}

	if !slices.Contains([]string{"none", "abstainIfSigned", "followMajority"}, rule.Silent) {
		v.fail(ruleTests, "未表决票的计算方式 %q 无效", rule.Silent)
	}

	counting := v.head.Options.Counting
	if countingName(counting) == "" || !slices.Contains(rule.Counting, counting) ||
		v.head.Result.Totals.Counting != counting {
		v.fail(ruleCounting, "计票单位 %q，规则许可 %q，结果 %q",
			counting, rule.Counting, v.head.Result.Totals.Counting)
	}
}

// countingName returns the Chinese name of a unit of counting (owner, household or adult resident), or ""
// for an unknown one.
func countingName(counting string) string {
	return map[string]string{"owner": "业主", "household": "户", "resident18": "年满十八周岁的居民"}[counting]
}

// addVoter checks one line of the masked roll and adds it.
func (v *recount) addVoter(l voterLine) {
	fmt.Fprintf(v.listsHash, "%s\t%s\t%s\t%d\t%d\n", l.Pseudonym, l.Masked, l.Building, l.Heads, l.Area)
	id, ok := parsePseudonym(l.Pseudonym)
	if !ok {
		v.fail(formatLines, "清册第 %d 人的代号 %q 无效", len(v.roll)+1, l.Pseudonym)
	}
	if _, twice := v.voters[id]; twice {
		v.fail(rollUnique, "%s（%s）出现两次", l.Masked, l.Pseudonym)
	}
	v.addVoterWeight(l.Masked, Weight{l.Heads, l.Area})
	v.voters[id] = int32(len(v.roll))
	v.roll = append(v.roll, voter{Weight: Weight{l.Heads, l.Area}, signed: l.Signed})
}

// addVoterWeight adds w to the roll's total. It adds a finding, which names the voter by the masked name, unless w is
// one head with an area that is positive in a count by owners and 0 otherwise.
func (v *recount) addVoterWeight(masked string, w Weight) {
	if w.Heads != 1 || w.Area < 0 || (w.Area > 0) != (v.head.Options.Counting == "owner") {
		v.fail(rollWeight, "%s：%d 人，%s 平方米", masked, w.Heads, formatArea(w.Area))
	}
	v.totals.All = v.totals.All.plus(w)
}

// parsePseudonym decodes 20 lower-case hexadecimal digits.
func parsePseudonym(text string) (id [10]byte, ok bool) {
	if len(text) != 20 || strings.Trim(text, "0123456789abcdef") != "" {
		return id, false
	}
	_, err := hex.Decode(id[:], []byte(text))
	return id, err == nil
}

func formatTime(t time.Time) string {
	return t.In(time.FixedZone("CST", 8*60*60)).Format("2006-01-02 15:04:05.000000")
}
