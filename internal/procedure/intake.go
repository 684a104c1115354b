package procedure

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Intake is the set of hooks that a procedure implements outside its workflow, such as validating its form and
// summarising a case. Check and File are required. Any other hook may be nil, and the zero value stands for a procedure
// without an intake. No hook writes data or checks access.
type Intake struct {
	// Applications.

	// Check validates an application before anything is stored.
	Check func(ctx context.Context, form []byte, who Filer, now time.Time) (Check, error)
	// File converts a form that Check passed into a Filing, without a case number, and its title.
	File func(ctx context.Context, form []byte, who Filer, now time.Time) (Filing, string, error)
	// Defaults returns the defaults that depend on other fields, for a new application that has those of its schema
	// already. Each replaces the schema's in a field that the applicant has omitted, and nil leaves that field absent.
	// It may be nil. See Procedure.WithDefaults.
	Defaults func(form []byte) map[string]any
	// Inherit completes an application that Check has passed with fields of an earlier case that it names. The result
	// is what is stored.
	Inherit func(ctx context.Context, form []byte) ([]byte, error)
	// Parties returns the people and units with a stake in the case. Stage.Excludes says from which stages they are
	// barred.
	Parties func(ctx context.Context, form []byte) ([]Party, error)
	// Concerned returns the codes of the communities that a form concerns.
	Concerned func(form []byte) []string
	// Alike returns the other running applications for the same work.
	Alike func(ctx context.Context, number string) ([]AlikeCase, error)

	// Matter says what a case is about, at the top of its page.
	Matter func(ctx context.Context, in MatterSource) (Matter, error)

	// Tiers returns the approval thresholds that come before a paying stage and apply to a form. It may be nil.
	Tiers func(payment string, form map[string]json.RawMessage) []Tier

	// NameChoices reads from a case's current facts, by field, the name of the body for which a choice of the form
	// stands. The approval form prints it in place of the choice's label.
	NameChoices func(Filing) (map[string]string, error)

	// Corrections says what follows when a value is corrected, and from when on it cannot be.
	Corrections CorrectionRules
	// StepRules are the rules of Check that a later answer need not meet.
	StepRules StepRules

	// FindDebt returns what a case that was withdrawn or terminated still owes, or nil. The result may depend
	// on that case alone.
	FindDebt func(ctx context.Context, end Interruption) (*Debt, error)

	// Open tasks.

	// ApprovalForm names the fields of the form that the approval form (审批表) prints. If it is nil, all are printed.
	ApprovalForm []string
	// WarnsOnly names, by code, the only stages whose tasks show a warning: one on the application, a stored doubt, or
	// one from the check of a task's form. A code with no stages is for whoever can write its field. See WarnedStages.
	WarnsOnly WarnedStages
	// JudgedAgainAt names, by the code of a doubt about a missing value, the stage that can supply the value. Its
	// answer ends the earlier doubts, and has its own if the value is still missing.
	JudgedAgainAt map[string]string
	// Brief returns the result so far and the findings that the decision of a stage needs.
	Brief func(ctx context.Context, in Briefing) (Brief, error)
	// BriefEndsAt is a phase whose steps do not change the brief, and which may last for years. Of the events after its
	// start, Brief gets only the corrections. If it is empty, Brief gets all events.
	BriefEndsAt CaseState
	// RefusedAnswers returns the answers of an open stage that records outside the case forbid now, such as another
	// case or a supplier's letter. Each has the reason and what to do instead.
	RefusedAnswers func(ctx context.Context, number, stage string, now time.Time) (map[Answer]*Error, error)
	// Recheck returns, for an open stage, what has changed outside the case since its application was checked. A
	// blocking finding refuses the answer Agree.
	Recheck func(ctx context.Context, number, stage string) (Findings, error)
	// FindGone returns what an open case has not yet learnt about the loss of its subject, or nil.
	FindGone func(ctx context.Context, number string) (*Gone, error)
	// LockedFields returns the fields that a stage may write in general but not in this case. Check must refuse a
	// change of one, and derive its value when an answer leaves it out.
	LockedFields func(ctx context.Context, number, stage string) ([]string, error)
	// NameSubject returns the name of the person whom an open task is about, since the workflow has no
	// names; empty: none.
	NameSubject func(ctx context.Context, number, stage, subject string) (string, error)

	// Notices.

	// Announce returns a preview of the notices that an answer to a stage publishes, in order and in the workflow's
	// words. facts are the case's facts after that answer.
	Announce func(facts []byte, stage string, answer Answer, on NoticeInputs) ([]Posted, error)
	// WriteNotice returns the part of a notice that names people, and its facts. The recorder adds them to the event.
	// before are the earlier events in their order: the filing, answers, ends of stages and of children, counts and
	// notices, and the end of the case if it follows at once.
	WriteNotice func(notice Posted, form []byte, before []Event) (Content, error)
	// DraftNotice returns the part of the published notice that the workflow words, as it would read with these
	// facts. A correction compares two drafts, so whatever does not come from the facts may be left out. It is nil
	// if no notice quotes a fact. For a case that has issued a receipt, it is also asked for that text, under the
	// code NoticeReceipt.
	DraftNotice func(facts []byte, notice Posted) (Posted, error)
	// MarkNotices marks the notices of a case that later ones, or its own course, have overtaken.
	MarkNotices func(*NoticeBoard) error
	// ReadFormerNotice upgrades a notice whose event, from an early release, does not say what kind of notice it is.
	ReadFormerNotice func(f Filing, notice Posted) (Posted, error)

	// The district's list (清单).

	// Publishes returns a preview of how a case will change the list, if it is published today.
	Publishes func(ctx context.Context, number string, today calendar.Date) (ListPreview, error)
	// ListEntry returns the entry with which a case puts its own matter on the list, from its form and its answers; nil
	// if there is nothing to add to the workflow's. names resolves unit codes.
	ListEntry func(form []byte, answers []Event, names func(codes []string) ([]string, error)) (*Work, error)

	// Linked cases.

	// ChildForm derives the form of a child that continues a parent of its own kind from a later step, and returns the
	// rules that both run on. Nobody types that form, so it does not pass Check.
	ChildForm func(ctx context.Context, parent Parent) (json.RawMessage, Rules, error)
	// RepeatedForm returns the form with which such a child repeats an answer of its parent; nil: the answer does not
	// concern that child.
	RepeatedForm func(ctx context.Context, r Repetition) (json.RawMessage, error)
	// Winners returns the people whom a case has elected, with their offices, as a text for its parent.
	Winners func(ctx context.Context, number string) (string, error)

	// Days to come.

	// PlanDays computes the schedule of a case whose dates all follow from one day.
	PlanDays func(Planning) (DayPlan, error)
	// Suppose returns the facts that a forecast assumes for a stage when all goes well, where the workflow
	// branches on them.
	Suppose func(Supposing) (Supposed, error)
}

// Filer is who applies, in which post, for which district.
type Filer struct {
	Actor    Actor
	District string // unit code
	// Rules are the district's rules for a new application, and the case's own for a correction; nil:
	// the embedded packs.
	Rules Rules
	// For an application that is being supplemented (补正): its case, and when it was filed. Its own case does not
	// count as a conflicting one, and its lead time counts from the filing day.
	Case  string
	Filed time.Time
	Stage string // the stage at which the application is supplemented
	// Applicant is who filed that case, if Actor is somebody else.
	Applicant Actor
	// Opened is when the case came to that stage; rounds that follow each other directly count as one. Zero: not known.
	Opened time.Time
	// Typed is set for an answer whose step happened on an earlier day: it is when the answer takes effect here.
	Typed time.Time
}

// Check is the validation result of an application that is still being typed. Money is in fen (分).
type Check struct {
	OK       bool       `json:"ok"`
	Findings []Finding  `json:"findings"`
	Hits     []ListHit  `json:"hits"`
	Plan     []PlanStep `json:"plan"`
	Money    *Money     `json:"money,omitempty"`
	// Proposed are suggested values for empty fields, by path: the reason that was found, the words of a title.
	Proposed map[string]any `json:"proposed,omitempty"`
	// Outdated are the fields whose stored value is of no use any more, because its time has passed. Unless the user
	// has changed such a value, a form shows the proposed one in its place, or else an empty field.
	Outdated []string `json:"outdated,omitempty" doc:"fields whose stored value lies too early by now"`
	// Offered narrows the choices of a field that lists units. A form that names another unit is still accepted.
	Offered map[string][]string `json:"offered,omitempty" doc:"the codes of the only units that are worth choosing, by field"`
	// Next says what follows the task's main answer with these values, where they decide it. It counts only with OK.
	Next string `json:"next,omitempty" doc:"the step that follows the main answer with these values, if they decide it; only with ok"`
	// Given are the fields of a child case's form that its parent determines.
	Given []GivenField `json:"given,omitempty"`
	// Derived are values that the intake has computed for an answer's form, by field. They are stored with it; nil
	// removes a field. A filing takes only those of Procedure.Computed and Procedure.Fixed.
	Derived map[string]any `json:"-"`
	// Refuses are the answers of the stage that the form contradicts although it is valid, each with its finding.
	Refuses map[Answer]Finding `json:"-"`
	// Persons are the identity numbers in the form of a definition.
	Persons []PersonSeen `json:"-"`
}

// ListHit is an item of a list that a text matches, with the words that matched.
type ListHit struct {
	Item  ListItem `json:"item"`
	Words []string `json:"words"`
	Kind  string   `json:"kind" enum:"duty,assist,negative"`
	Why   string   `json:"why,omitempty" doc:"the reason, in Chinese"`
	Near  bool     `json:"near,omitempty" doc:"the item only resembles the text: it decides nothing, a person judges"`
}

// Money is what the department pays (费随事转), in fen.
type Money struct {
	PerCommunityFen int64 `json:"per_community_fen"`
	TotalFen        int64 `json:"total_fen"`
}

// ListPreview is how a case will change the district's list, and the notice that will say so.
type ListPreview struct {
	Changes []ItemChange `json:"changes"`
	Title   string       `json:"title" doc:"the title of the notice; empty when the case changes no list"`
	Text    string       `json:"text"`
}

// ItemChange is what happened to one item between two versions of a list.
type ItemChange struct {
	Op  string    `json:"op" enum:"add,change,remove"`
	No  string    `json:"no"`
	Old *ListItem `json:"old,omitempty" doc:"the item as it was; absent when added"`
	New *ListItem `json:"new,omitempty" doc:"the item as it is; absent when removed"`
}

// AlikeCase is all that is disclosed about another application for the same work. Those who may see that case
// find the rest there.
type AlikeCase struct {
	Number   string    `json:"number"`
	UnitName string    `json:"unit_name"`
	State    CaseState `json:"state"`
	Visible  bool      `json:"visible" doc:"the caller may open it"`
}

// LoadLaw returns what every application is validated against: the rule pack of its procedure and the current
// working calendar.
func LoadLaw(ctx context.Context, c Calendars, r Rules, pack string) (rules.Pack, *calendar.Calendar, error) {
	figures, err := r.Load(pack)
	if err != nil {
		return figures, nil, err
	}
	cal, err := c.Calendar(ctx, "")
	return figures, cal, err
}

// File builds a Filing and pins the figures and local sources of the filer's rule pack in it, so that a change of law
// never changes a running case.
func (p Procedure) File(who Filer, facts any) (Filing, error) {
	pack, err := who.Load(p.Pack)
	if err != nil {
		return Filing{}, err
	}

	raw, err := json.Marshal(facts)
	if err != nil {
		return Filing{}, err
	}

	return Filing{
		Kind:       p.Kind,
		Version:    p.Version,
		District:   who.District,
		Initiator:  who.Actor,
		Pack:       pack.ID,
		PackDigest: pack.Digest(),
		Figures:    pack.Values(),
		Sources:    pack.Local,
		Facts:      raw,
	}, nil
}

// Period returns the length of a stage's time limit (span), from p.Figures or else from the embedded rule pack. known
// is false if the pack has no such figure, or the length depends on the case.
func (p Procedure) Period(span Span) (period calendar.Period, known bool) {
	n, applied := p.Figures[span.Figure]
	if !applied && p.Pack != "" {
		pack, _ := rules.Load(p.Pack) // one that cannot be read has no figures
		n = pack.Figures[span.Figure].Value
	}
	return calendar.Period{N: int(n), Unit: span.Unit}, n > 0
}

// PreviewList returns a ListPreview with the notice of a new list version and no Changes. why is the reason, more an
// optional last line.
func PreviewList(why, more string) ListPreview {
	view := ListPreview{
		Changes: []ItemChange{},
		Title:   "社区工作清单变更公告",
		Text:    "清单新版自公布之日起施行。" + why + "。",
	}
	if more != "" {
		view.Text += "\n" + more
	}
	return view
}
