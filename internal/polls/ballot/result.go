package ballot

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// PublicResult returns the result as everybody may read it, or nil before the count.
func (p Poll) PublicResult() *Result {
	if p.Result == nil || !p.WithholdAreas {
		return p.Result
	}
	r := *p.Result
	r.AreasWithheld = true
	r.withheldArea += r.Totals.Yes.Area + r.Totals.No.Area + r.Totals.Abstain.Area
	r.Totals.Yes.Area = 0
	r.Totals.No.Area = 0
	r.Totals.Abstain.Area = 0
	r.Verdict.Totals = r.Totals
	r.Verdict.Tests = slices.Clone(r.Verdict.Tests)
	for i, t := range r.Verdict.Tests {
		if r.Withholds(t) {
			r.Verdict.Tests[i].Left, r.Verdict.Tests[i].Shown = 0, "具体面积不公布"
		}
	}
	return &r
}

// Withholds reports whether r hides the figure of test t and shows only whether it was met. Participation by area is
// never withheld: it follows from the public list of who voted.
func (r Result) Withholds(t rules.TestResult) bool {
	return r.AreasWithheld && t.Measure == rules.Area && !t.Quorum()
}

// Headline returns the outcome in one line, and says so if it misses article 278 of the Civil Code.
func (r Result) Headline() string {
	if r.MissesArt278() {
		return r.describeOutcome() + "，但未达到《民法典》第二百七十八条的比例"
	}
	return r.describeOutcome()
}

// describeOutcome returns the outcome with the test that decided it.
func (r Result) describeOutcome() string {
	v := r.Verdict
	v.Tests = slices.DeleteFunc(slices.Clone(v.Tests), r.Withholds)
	line := v.Headline()
	if r.AreasWithheld && v.Outcome == rules.Rejected && line == v.Outcome.Label() {
		line += "：同意的面积未达到规定比例"
	}
	return line
}

// Marks describes how many ballots decided against an extension, how many were entered after the close, how many were
// set aside, and how many web voters the witness has asked. It is empty if there are none.
func (r Result) Marks() string {
	var marks []string
	if r.WeighedPaper > 0 {
		marks = append(marks, fmt.Sprintf("截止时连同已收到、尚未计入的 %d 张表决票，参与已经足够，故未延长表决期", r.WeighedPaper))
	}
	if r.Late > 0 {
		marks = append(marks, fmt.Sprintf("计入的表决票中有 %d 张于截止前收到、截止后录入", r.Late))
	}
	if r.SetAside > 0 {
		marks = append(marks, r.describeSetAside())
	}
	if r.Calls.Drawn > 0 {
		marks = append(marks, r.Calls.Text())
	}
	return strings.Join(marks, "；")
}

// describeSetAside says how many paper ballots do not count. The part 交票未计入 has only the voters without another
// ballot, so the text explains the difference.
func (r Result) describeSetAside() string {
	text := fmt.Sprintf("共有 %d 张纸质票未计入，均已注明原因", r.SetAside)
	if r.Uncounted != nil && r.SetAside > r.Uncounted.All.Heads {
		text += fmt.Sprintf("，其中 %d 张的表决人另有表决票已计入", r.SetAside-r.Uncounted.All.Heads)
	}
	return text
}

// Tally returns the summary of the result, with head counts and a text of the outcome and each test's fraction. The
// text goes into notices, messages and the case's record, so call Tally on a PublicResult.
func (r Result) Tally() Tally {
	var all, short []string
	for _, test := range r.Verdict.Tests {
		all = append(all, r.describeTest(test))
		if !test.Met {
			short = append(short, r.describeFigure(test))
		}
	}

	text := r.describeOutcome() + "。"
	if caveat := r.Art278Caveat(); caveat != "" {
		text += caveat + "。"
	}
	text += strings.Join(all, "；")
	if r.Marks() != "" {
		text += "。" + r.Marks()
	}

	return Tally{
		Passed: r.Verdict.Outcome == rules.Passed,
		At:     r.At,
		Text:   text,
		Marks:  r.Marks(),
		Notice: r.describeForNotice(),
		Short:  strings.Join(short, "；") + "，不足规定的比例",
		All:    r.Totals.All.Heads,
		Cast:   r.Totals.Yes.Heads + r.Totals.No.Heads + r.Totals.Abstain.Heads,
		Agreed: r.Totals.Yes.Heads,

		LacksQuorum: r.Verdict.Outcome == rules.Invalid,
	}
}

// describeForNotice returns a paragraph each for the outcome, the parts of the roll, the tests and the marks. They are
// brief, so that the notice fits on one page.
func (r Result) describeForNotice() string {
	outcome := r.describeOutcome()
	if caveat := r.Art278Caveat(); caveat != "" {
		outcome += "。" + caveat
	}

	paragraphs := []string{outcome, r.describeParts(), strings.Join(slicex.Map(r.Verdict.Tests, r.summarizeTest), "；")}
	if marks := r.Marks(); marks != "" {
		paragraphs = append(paragraphs, marks)
	}
	return strings.Join(paragraphs, "。\n") + "。"
}

// describeParts returns the whole roll and each of its parts, with the areas that are not withheld.
func (r Result) describeParts() string {
	parts := slicex.Map(r.Parts(), func(part Part) string {
		return part.Name + " " + part.Weight.BriefText(r.Totals.Counting, !part.IsAreaWithheld)
	})
	return "清册共 " + r.Totals.All.Text(r.Totals.Counting) + "。其中：" + strings.Join(parts, "；")
}

// summarizeTest is describeTest with a bare fraction in place of the test's title and percentage.
func (r Result) summarizeTest(test rules.TestResult) string {
	if r.Withholds(test) {
		return "同意的面积（" + test.Shown + "）" + describeVerdict(test)
	}
	return test.Fraction(r.Totals.Counting) + "，" + describeVerdict(test)
}

// ForNotice returns the result as the paragraphs of a notice.
func (t Tally) ForNotice() string {
	switch {
	case t.Notice != "":
		return t.Notice
	case t.Choices != "":
		return t.Text + "。\n各项票数：" + t.Choices + "。"
	}
	return t.Text + "。"
}

// Tally is the summary of a count. The poll's Result has the details.
type Tally struct {
	Passed bool      `json:"passed"`
	Text   string    `json:"text"`
	Short  string    `json:"short"` // text that lists the thresholds that were not met
	At     time.Time `json:"at"`    // time of the count
	// All, Cast and Agreed count the voters on the roll, the ballots, and those in favour.
	All    int64 `json:"all,omitempty"`
	Cast   int64 `json:"cast,omitempty"`
	Agreed int64 `json:"agreed,omitempty"`
	// LacksQuorum is true if too few took part. It is false in histories that earlier releases recorded.
	LacksQuorum bool `json:"lacks_quorum,omitempty"`
	// Notice is the result as the paragraphs of a notice. It is empty in histories that earlier releases recorded.
	Notice string `json:"notice,omitempty"`
	// Choices has the sum of each choice, as text. Only histories of earlier releases have it, in place of Notice.
	Choices string `json:"choices,omitempty"`
	// Marks says how many ballots were entered after the close or set aside; empty: none.
	Marks string `json:"marks,omitempty"`
	// Why is the reason if there is no count: what people must fix first.
	Why string `json:"why,omitempty"`
}
