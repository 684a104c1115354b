package ballot

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"hash"
	"io"
	"strings"
	"time"
	"unicode"

	"golang.org/x/mod/sumdb/tlog"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file writes the export of a vote, from which an outsider can verify the ballots and recount the result. The
// ledger is the append-only log of ballots, and a leaf is one entry in it. In a "sealed" vote, the published data
// links no ballot to its voter.

// ExportFormat is the format name in the first line of Export. overruledFormat is the same format for a vote in which
// a voter used the personal code to replace a ballot collected at the door: a reader of the first format would take
// that for an error, so it must reject the file instead. sealedFormat is the format of a sealed vote: two lists, and
// only the hashes of the ledger. withheldFormat is that of a sealed vote whose closing leaf has no area of a choice.
const (
	ExportFormat    = "gongzhi.vote/1"
	overruledFormat = "gongzhi.vote/2"
	sealedFormat    = "gongzhi.vote/3"
	withheldFormat  = "gongzhi.vote/4"
)

// exportHeader is the first line: everything that a recount needs besides the roll and the ledger. The rule's tests
// state what they compare, so that a verifier needs no knowledge of this program.
type exportHeader struct {
	Format    string            `json:"format"`
	Number    string            `json:"number"`
	LegalKind LegalKind         `json:"animal"`
	Title     string            `json:"title"`
	Question  string            `json:"question"`
	Estate    string            `json:"estate"`
	Rule      rules.ConsentRule `json:"rule"`
	Options   rules.RollOptions `json:"options"`
	Revisable bool              `json:"revisable"`
	Proxies   int64             `json:"proxies"`
	Roll      exportRoll        `json:"roll"`
	Opens     time.Time         `json:"opens"`
	Closes    time.Time         `json:"closes"`
	Leaves    int64             `json:"leaves"`
	// Checkpoints is how many follow.
	Checkpoints int          `json:"checkpoints"`
	Origin      string       `json:"origin"`
	Verifier    string       `json:"verifier"`
	Result      exportResult `json:"result"`
	// AreasWithheld marks the public export of a vote that withholds areas.
	AreasWithheld bool `json:"areas_withheld,omitempty"`
	// Late and SetAside are in the header, where a reader that does not know them ignores them.
	Late     *exportLate `json:"late,omitempty"`
	SetAside int64       `json:"set_aside,omitempty"`
	// Void marks a vote that was voided after its count. Result is then what was counted, and decides nothing.
	Void bool `json:"void,omitempty"`
}

// exportLate marks the ballots that were received in time and entered after the close. They are the last
// ballots of the ledger.
type exportLate struct {
	From    int64 `json:"from"` // index of the first
	Ballots int64 `json:"ballots"`
}

// includeReplaced extends the mark over the late leaves that Result.Late does not count: a paper ballot that was
// entered twice
// after the close has two. It does nothing if l is nil.
func (l *exportLate) includeReplaced(ctx context.Context, r Reader, poll Poll) error {
	for l != nil && l.From > 0 {
		rows, err := r.Leaves(ctx, poll.Number, l.From-1, 1)
		if err != nil || len(rows) == 0 {
			return err
		}
		_, at, ok := ReadLeaf(rows[0].Text)
		if !ok || at.Before(*poll.Closes) {
			break
		}
		l.From--
		l.Ballots++
	}
	return nil
}

// exportRoll is the frozen roll as it was published. Its fingerprint covers names and numbers that the export masks,
// and so can only be compared with the notice; the masked roll has a fingerprint of its own.
type exportRoll struct {
	Version     int          `json:"version"`
	Fingerprint string       `json:"fingerprint"`
	Voters      int64        `json:"voters"`
	All         rules.Weight `json:"all"`
}

// exportResult is the result without display texts.
type exportResult struct {
	Totals  rules.Totals  `json:"totals"`
	Tests   []exportTest  `json:"tests"`
	Outcome rules.Outcome `json:"outcome"`
	Law278  *exportLaw    `json:"law278,omitempty"` // set for a rule that is not art. 278 itself
	Leaves  int64         `json:"leaves"`
	Root    string        `json:"root"`
	At      time.Time     `json:"at"`
}

type exportTest struct {
	Key     string `json:"key"`
	Left    int64  `json:"left"`
	Right   int64  `json:"right"`
	Met     bool   `json:"met"`
	Decides bool   `json:"decides"`
}

type exportLaw struct {
	Known     bool `json:"known"`
	Satisfied bool `json:"satisfied"`
}

type exportVoter struct {
	Pseudonym string `json:"pseudonym"`
	Masked    string `json:"masked"`
	Building  string `json:"building"`
	Heads     int64  `json:"heads"`
	Area      int64  `json:"area"`
	// Signed is written only where the rule counts a silent voter who signed for the ballot.
	Signed bool `json:"signed,omitempty"`
}

// exportLists is the line of the export that follows the two lists of a sealed vote (see Lists).
type exportLists struct {
	Voters      int64  `json:"voters"`
	Ballots     int64  `json:"ballots"`
	Fingerprint string `json:"fingerprint"`
	Heads       string `json:"heads"`
	Area        string `json:"area,omitempty"`
}

// exportCheckpoint has no time of its own: the one that counts is signed in the note.
type exportCheckpoint struct {
	Size int64  `json:"size"`
	Root string `json:"root"`
	Note string `json:"note"`
}

// Export writes the public data for an independent recount as JSON Lines: the header, the masked roll (for a sealed
// vote, the Lists), the ledger, the checkpoints, and a signature over all preceding lines. It refuses an uncounted,
// unsigned or imported result.
func Export(ctx context.Context, w io.Writer, r Reader, s Secret, number string) error {
	poll, err := r.Poll(ctx, number)
	if err != nil {
		return err
	}
	poll.Result = poll.PublicResult()
	return writeExport(ctx, w, r, s, poll)
}

// FullExport is Export with the areas that a vote withholds from the public.
func FullExport(ctx context.Context, w io.Writer, r Reader, s Secret, number string) error {
	poll, err := r.Poll(ctx, number)
	if err != nil {
		return err
	}
	return writeExport(ctx, w, r, s, poll)
}

// writeExport writes and signs the export of poll with poll.Result. It refuses a certified result from an official
// platform, a poll that is not counted, and a ledger whose last leaf is not signed yet.
func writeExport(ctx context.Context, w io.Writer, r Reader, s Secret, poll Poll) error {
	number := poll.Number
	switch {
	case poll.Imported != nil:
		return refuse(procedure.Conflict, CodeResult, "本次表决的结果由%s认证后导入，本平台无可导出的表决票",
			poll.Imported.Platform)
	case poll.Result == nil || poll.Opens == nil || poll.Closes == nil:
		return refuse(procedure.Conflict, CodeResult, "计票完成后方可导出")
	}

	checkpoints, err := r.Checkpoints(ctx, number)
	if err != nil {
		return fmt.Errorf("checkpoints of %s: %w", number, err)
	}
	if len(checkpoints) == 0 || checkpoints[len(checkpoints)-1].Size != poll.Leaves {
		return refuse(procedure.Conflict, CodeResult, "投票记录的最后一个检查点尚未签名，请稍后再导出")
	}

	header, err := newExportHeader(poll, len(checkpoints), s)
	if err != nil {
		return err
	}
	if err := header.Late.includeReplaced(ctx, r, poll); err != nil {
		return err
	}
	if header.Format, err = chooseExportFormat(ctx, r, poll); err != nil {
		return err
	}

	e := newExporter(w)
	e.areasWithheld = header.AreasWithheld
	e.writeLine(header)
	voters := e.writeRoll
	if poll.Sealed {
		voters = e.writeLists
	}

	if err := voters(ctx, r, number, poll.Rule.Silent == rules.SilentAbstains); err != nil {
		return err
	}
	if err := e.writeLedger(ctx, r, number); err != nil {
		return err
	}

	for _, c := range checkpoints {
		e.writeLine(map[string]exportCheckpoint{"checkpoint": {Size: c.Size, Root: c.Root, Note: c.Note}})
	}
	return e.signAndFlush(s, number)
}

// chooseExportFormat returns the name of the export format that a poll needs.
func chooseExportFormat(ctx context.Context, r Reader, p Poll) (string, error) {
	if p.WithholdAreas {
		return withheldFormat, nil
	}
	if p.Sealed {
		return sealedFormat, nil
	}
	overruled, err := r.Overruled(ctx, p.Number)
	if err != nil {
		return "", fmt.Errorf("ballots of %s: %w", p.Number, err)
	}
	if overruled {
		return overruledFormat, nil
	}
	return ExportFormat, nil
}

func newExportHeader(poll Poll, checkpoints int, s Secret) (exportHeader, error) {
	verifier, err := s.Verifier(Origin(poll.Number))
	if err != nil {
		return exportHeader{}, fmt.Errorf("verifier of %s: %w", poll.Number, err)
	}

	r := poll.Result
	result := exportResult{
		Totals:  r.Totals,
		Outcome: r.Verdict.Outcome,
		Leaves:  r.Leaves,
		Root:    r.Root,
		At:      r.At.UTC(),
		Tests:   []exportTest{},
	}

	for _, t := range r.Verdict.Tests {
		result.Tests = append(result.Tests, exportTest{
			Key:     t.Key,
			Left:    t.Left,
			Right:   t.Right,
			Met:     t.Met,
			Decides: t.Decides,
		})
	}

	if law := r.Verdict.Art278; law != nil {
		result.Law278 = &exportLaw{Known: law.Known, Satisfied: law.Satisfied}
	}
	var late *exportLate
	if r.Late > 0 {
		late = &exportLate{From: r.Leaves - 1 - r.Late, Ballots: r.Late}
	}

	poll = poll.Masked()
	return exportHeader{
		Format:        ExportFormat,
		Number:        poll.Number,
		LegalKind:     poll.LegalKind,
		Title:         poll.Title,
		Question:      poll.Question,
		Estate:        poll.Estate,
		Rule:          poll.Rule,
		Options:       poll.Options,
		Revisable:     poll.Revisable,
		Proxies:       poll.Proxies,
		Roll:          exportRoll{Version: poll.Roll, Fingerprint: r.Fingerprint, Voters: poll.Voters, All: poll.All},
		Opens:         poll.Opens.UTC(),
		Closes:        poll.Closes.UTC(),
		Leaves:        poll.Leaves,
		Checkpoints:   checkpoints,
		Origin:        Origin(poll.Number),
		Verifier:      verifier,
		Result:        result,
		AreasWithheld: r.AreasWithheld,
		Late:          late,
		SetAside:      r.SetAside,
		Void:          poll.IsCountVoid(),
	}, nil
}

// exporter writes lines and remembers the first error, which signAndFlush returns.
type exporter struct {
	out *bufio.Writer
	sum hash.Hash // the SHA-256 of everything written
	enc *json.Encoder
	err error

	areasWithheld bool
}

func newExporter(w io.Writer) *exporter {
	e := &exporter{out: bufio.NewWriterSize(w, 1<<16), sum: sha256.New()}
	e.enc = json.NewEncoder(io.MultiWriter(e.out, e.sum))
	e.enc.SetEscapeHTML(false)
	return e
}

// writeLine writes v as a line of JSON. It keeps the first error in e.err, and writes nothing after that.
func (e *exporter) writeLine(v any) {
	if e.err == nil {
		e.err = e.enc.Encode(v)
	}
}

// writeRoll writes the masked roll and its SHA-256 fingerprint. With signed, the lines say who signed
// for a ballot paper.
func (e *exporter) writeRoll(ctx context.Context, r Reader, number string, signed bool) error {
	sum := sha256.New()
	count := int64(0)
	after := ""
	var text []byte
	var line struct {
		Voter exportVoter `json:"voter"`
	}
	for {
		voters, err := r.MaskedVoters(ctx, number, after, pageSize)
		if err != nil {
			return fmt.Errorf("voters of %s after %q: %w", number, after, err)
		}

		for _, v := range voters {
			line.Voter = exportVoter{
				Pseudonym: v.Pseudonym,
				Masked:    replaceControlChars(v.Masked),
				Building:  replaceControlChars(v.Building),
				Heads:     v.Weight.Heads,
				Area:      v.Weight.Area,
				Signed:    signed && v.Signed,
			}
			text = fmt.Appendf(text[:0], "%s\t%s\t%s\t%d\t%d\n",
				line.Voter.Pseudonym, line.Voter.Masked, line.Voter.Building, v.Weight.Heads, v.Weight.Area)
			sum.Write(text)
			e.writeLine(&line)
			count, after = count+1, v.No
		}

		if len(voters) < pageSize || e.err != nil {
			break
		}
	}

	e.writeLine(map[string]any{
		"masked": map[string]any{"voters": count, "fingerprint": hex.EncodeToString(sum.Sum(nil))},
	})
	return e.err
}

// writeLists writes a sealed vote's lists of voters and of ballots, and the sums of salts. See BuildLists for signed.
func (e *exporter) writeLists(ctx context.Context, r Reader, number string, signed bool) error {
	var line struct {
		Listed ListedVoter `json:"listed"`
	}
	read := func(after string, limit int) ([]CountedVoter, error) {
		return r.CountedVoters(ctx, number, after, limit)
	}

	l, err := BuildLists(read, signed, func(v ListedVoter) {
		line.Listed = v
		e.writeLine(&line)
	})
	if err != nil {
		return fmt.Errorf("lists of %s: %w", number, err)
	}

	if e.areasWithheld {
		l.Area = "" // with it, guessed areas could be tested against the commitments
	}
	for _, b := range l.Ballots {
		e.writeLine(map[string]ListedBallot{"ballot": b})
	}

	e.writeLine(map[string]any{
		"lists": exportLists{
			Voters:      l.Voters,
			Ballots:     int64(len(l.Ballots)),
			Fingerprint: l.Fingerprint,
			Heads:       l.Heads,
			Area:        l.Area,
		},
	})
	return e.err
}

// exportLeaf is a leaf of which only the hash is published.
type exportLeaf struct {
	Index int64  `json:"index"`
	Hash  string `json:"hash"`
}

// writeLedger writes a line for each leaf: its text or, for a ballot of a sealed vote, only its hash.
func (e *exporter) writeLedger(ctx context.Context, r Reader, number string) error {
	var line struct {
		Leaf LeafRow `json:"leaf"`
	}
	for from := int64(0); ; {
		rows, err := r.Leaves(ctx, number, from, pageSize)
		if err != nil {
			return fmt.Errorf("leaves of %s from %d: %w", number, from, err)
		}
		for _, row := range rows {
			if strings.HasPrefix(row.Text, leafSalted) {
				hash := tlog.RecordHash([]byte(row.Text))
				e.writeLine(map[string]exportLeaf{"leaf": {Index: row.Index, Hash: hex.EncodeToString(hash[:])}})
				continue
			}
			line.Leaf = row
			e.writeLine(&line)
		}
		from += int64(len(rows))
		if len(rows) < pageSize || e.err != nil {
			return e.err
		}
	}
}

// signAndFlush appends a signature over the digest of all lines, so that a later change of the file is detected.
func (e *exporter) signAndFlush(s Secret, number string) error {
	if e.err != nil {
		return e.err
	}
	signed, err := signNote(s, number, fmt.Sprintf("%s\nexport 1\nsha256 %x\n", Origin(number), e.sum.Sum(nil)))
	if err != nil {
		return err
	}
	e.writeLine(map[string]string{"seal": signed})
	if e.err != nil {
		return e.err
	}
	return e.out.Flush()
}

// replaceControlChars replaces control characters with spaces, so that a field cannot contain the
// fingerprint's separators.
func replaceControlChars(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, s)
}
