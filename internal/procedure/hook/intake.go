package hook

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/procedure/worklist"
)

// Intake is the set of hooks that a procedure implements outside its workflow, such as validating its form and
// summarising a case. Check and File are required. Any other hook may be nil, and the zero value stands for a procedure
// without an intake. No hook writes data or checks access.
type Intake struct {
	// Applications.

	// Check validates an application before anything is stored.
	Check func(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (Check, error)
	// File converts a form that Check passed into a Filing, without a case number, and its title.
	File func(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (procedure.Filing, string, error)
	// Defaults returns the defaults that depend on other fields, for a new application that has those of its schema
	// already. Each replaces the schema's in a field that the applicant has omitted, and nil leaves that field absent.
	// It may be nil. See Procedure.WithDefaults.
	Defaults func(form []byte) map[string]any
	// Inherit completes an application that Check has passed with fields of an earlier case that it names. The result
	// is what is stored.
	Inherit func(ctx context.Context, form []byte) ([]byte, error)
	// Parties returns the people and units with a stake in the case. Stage.Excludes says from which stages they are
	// barred.
	Parties func(ctx context.Context, form []byte) ([]procedure.Party, error)
	// Concerned returns the codes of the communities that a form concerns.
	Concerned func(form []byte) []string
	// Alike returns the other running applications for the same work.
	Alike func(ctx context.Context, number string) ([]AlikeCase, error)

	// Matter says what a case is about, at the top of its page.
	Matter func(ctx context.Context, in procedure.MatterSource) (procedure.Matter, error)

	// Tiers returns the approval thresholds that come before a paying stage and apply to a form. It may be nil.
	Tiers func(payment string, form map[string]json.RawMessage) []procedure.Tier

	// NameChoices reads from a case's current facts, by field, the name of the body for which a choice of the form
	// stands. The approval form prints it in place of the choice's label.
	NameChoices func(procedure.Filing) (map[string]string, error)

	// Corrections says what follows when a value is corrected, and from when on it cannot be.
	Corrections procedure.CorrectionRules
	// StepRules are the rules of Check that a later answer need not meet.
	StepRules procedure.StepRules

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
	BriefEndsAt procedure.CaseState
	// RefusedAnswers returns the answers of an open stage that records outside the case forbid now, such as another
	// case or a supplier's letter. Each has the reason and what to do instead.
	RefusedAnswers func(
		ctx context.Context, number, stage string, now time.Time,
	) (map[procedure.Answer]*procedure.Error, error)
	// Recheck returns, for an open stage, what has changed outside the case since its application was checked. A
	// blocking finding refuses the answer Agree.
	Recheck func(ctx context.Context, number, stage string) (procedure.Findings, error)
	// FindGone returns what an open case has not yet learnt about the loss of its subject, or nil.
	FindGone func(ctx context.Context, number string) (*procedure.Gone, error)
	// LockedFields returns the fields that a stage may write in general but not in this case. Check must refuse a
	// change of one, and derive its value when an answer leaves it out.
	LockedFields func(ctx context.Context, number, stage string) ([]string, error)
	// NameSubject returns the name of the person whom an open task is about, since the workflow has no
	// names; empty: none.
	NameSubject func(ctx context.Context, number, stage, subject string) (string, error)

	// Notices.

	// Announce returns a preview of the notices that an answer to a stage publishes, in order and in the workflow's
	// words. facts are the case's facts after that answer.
	Announce func(facts []byte, stage string, answer procedure.Answer, on NoticeInputs) ([]procedure.Posted, error)
	// WriteNotice returns the part of a notice that names people, and its facts. The recorder adds them to the event.
	// before are the earlier events in their order: the filing, answers, ends of stages and of children, counts and
	// notices, and the end of the case if it follows at once.
	WriteNotice func(notice procedure.Posted, form []byte, before []procedure.Event) (procedure.Content, error)
	// DraftNotice returns the part of the published notice that the workflow words, as it would read with these
	// facts. A correction compares two drafts, so whatever does not come from the facts may be left out. It is nil
	// if no notice quotes a fact. For a case that has issued a receipt, it is also asked for that text, under the
	// code NoticeReceipt.
	DraftNotice func(facts []byte, notice procedure.Posted) (procedure.Posted, error)
	// MarkNotices marks the notices of a case that later ones, or its own course, have overtaken.
	MarkNotices func(*NoticeBoard) error
	// ReadFormerNotice upgrades a notice whose event, from an early release, does not say what kind of notice it is.
	ReadFormerNotice func(f procedure.Filing, notice procedure.Posted) (procedure.Posted, error)

	// The district's list (清单).

	// Publishes returns a preview of how a case will change the list, if it is published today.
	Publishes func(ctx context.Context, number string, today calendar.Date) (worklist.ListPreview, error)
	// ListEntry returns the entry with which a case puts its own matter on the list, from its form and its answers; nil
	// if there is nothing to add to the workflow's. names resolves unit codes.
	ListEntry func(
		form []byte, answers []procedure.Event, names func(codes []string) ([]string, error),
	) (*worklist.Work, error)

	// Linked cases.

	// ChildForm derives the form of a child that continues a parent of its own kind from a later step, and returns the
	// rules that both run on. Nobody types that form, so it does not pass Check.
	ChildForm func(ctx context.Context, parent procedure.Parent) (json.RawMessage, procedure.Rules, error)
	// RepeatedForm returns the form with which such a child repeats an answer of its parent; nil: the answer does not
	// concern that child.
	RepeatedForm func(ctx context.Context, r procedure.Repetition) (json.RawMessage, error)
	// Winners returns the people whom a case has elected, with their offices, as a text for its parent.
	Winners func(ctx context.Context, number string) (string, error)

	// Days to come.

	// PlanDays computes the schedule of a case whose dates all follow from one day.
	PlanDays func(schedule.Planning) (schedule.DayPlan, error)
	// Suppose returns the facts that a forecast assumes for a stage when all goes well, where the workflow
	// branches on them.
	Suppose func(schedule.Supposing) (schedule.Supposed, error)
}

// AlikeCase is all that is disclosed about another application for the same work. Those who may see that case
// find the rest there.
type AlikeCase struct {
	Number   string              `json:"number"`
	UnitName string              `json:"unit_name"`
	State    procedure.CaseState `json:"state"`
	Visible  bool                `json:"visible" doc:"the caller may open it"`
}

// NoticeInputs holds the inputs of a notice that are not in the filing.
type NoticeInputs struct {
	Now      time.Time
	Calendar *calendar.Calendar
	Roll     *voting.RollHead  // the newest roll; nil: there is none
	Frozen   calendar.Date     // the day on which the roll was frozen
	Days     voting.VotingDays // the days of voting; zero: the organiser has chosen none
	Tally    string            // the result of a vote that was counted
	Counted  procedure.Counted // the result of an election or a recall
	Signed   string            // who has signed the last notice of the case; empty: it has none
	Figures  map[string]int64
}
