package procedure

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Kind names a procedure in code, in the API and in workflow type names.
type Kind string

// Role is the kind of post (岗位) that may act, for example "admission.office".
type Role string

// Level is a level of the unit tree.
type Level string

// The levels of the unit tree, from top to bottom.
const (
	City       Level = "city"       // 市
	District   Level = "district"   // 区
	Department Level = "department" // 区级部门
	Street     Level = "street"     // 街道
	Community  Level = "community"  // 社区
)

var levelTitles = map[Level]string{
	City:       "市",
	District:   "区",
	Department: "区级部门",
	Street:     "街道",
	Community:  "社区",
}

// Title returns the level's Chinese name.
func (l Level) Title() string { return levelTitles[l] }

// Basis is where a duty or a period comes from.
type Basis struct {
	Text string           `json:"text" doc:"the article of law, or the source"`
	Tag  rules.Confidence `json:"tag" doc:"a letter that says how well the source was verified: T if the full article was read, X if an excerpt was seen, M if it is cited from memory and a person must confirm it, P if it was seen in practice, and D for a default that the district or the product has chosen"`
	// Figure is the key of the figure or provision that the basis states, unless that is the period it is
	// given for: see Under.
	Figure string `json:"-"`
}

// HasKnownTag reports whether the basis has one of the five confidence tags.
func (b Basis) HasKnownTag() bool {
	known := []rules.Confidence{rules.TextRead, rules.ExcerptRead, rules.FromMemory, rules.Practice, rules.Default}
	return slices.Contains(known, b.Tag)
}

// Procedure declares one type of case (事项), with its stages, its form, and its legal periods and limits (figures).
// The order of the stages is defined by the workflow of the same kind.
type Procedure struct {
	Kind    Kind `json:"kind"`
	Version int  `json:"version" doc:"the published version of a definition; always 1 for a built-in procedure, whose steps have the version steps_version"`

	// What the catalogue says about it.

	Name     string   `json:"name"`     // 社区工作准入
	Summary  string   `json:"summary"`  // one sentence for the catalogue
	Duration string   `json:"duration"` // how long by law, in words
	Prepare  []string `json:"prepare"`  // what to have at hand
	// Elsewhere describes how other places do it. It is background only, binds nobody here and is printed on no form.
	Elsewhere []string `json:"elsewhere,omitempty"`

	// Its case numbers and its law.

	Prefix  string           `json:"prefix"` // the prefix in case numbers: XW-ZR-2026-014
	Pack    string           `json:"pack"`   // rule pack whose figures are pinned at the start
	Figures map[string]int64 `json:"-"`      // a definition's periods, or the pack's figures once Under has set them

	// Who files it.

	Initiator Role `json:"initiator"` // the post that may start it
	// Also are further posts that may start it: a vote of owners is proposed by their committee or by the community.
	Also []Role `json:"also,omitempty"`
	// Requesters are further posts that may file it, and leave the work to the posts of its stages: see
	// Stage.ForRequester. An entry that ends in a dot stands for all posts that a district has defined at one level.
	Requesters []Role `json:"-"`
	// Readers are posts that a district has defined, and that see all its cases in their unit and below.
	Readers []Role `json:"-"`
	// ExOfficio are the posts that file it as a duty and apply for nothing: a street deploys an election. They recuse
	// themselves from no stage. A parent case may open it in their name, even if they cannot start it themselves.
	ExOfficio []Role `json:"-"`
	// Child is set if only another case can open it.
	Child   bool `json:"child,omitempty"`
	Retired bool `json:"-"` // it takes no new cases

	// How a case runs.

	Decides []string `json:"decides"` // who will decide, in order, in words
	// AtOnce is set if a case takes effect when it is filed. Its stages only record who has taken note.
	AtOnce bool `json:"effective_on_filing,omitempty"`
	// EndsOffices is set if a case can end the office of a person whom other running cases are about: see Gone.
	EndsOffices bool `json:"-"`
	// Refuses is set if a community uses it to refuse work that is on no list.
	Refuses bool    `json:"refuses,omitempty"`
	Stages  []Stage `json:"stages"`
	// Graph is its flowchart. It is shared, and must not be changed.
	Graph *Graph `json:"-"`
	// Differences are how this version of its steps differs from today's: see Versions.
	Differences Differences `json:"-"`
	// CountsPassedDeadlines means that a deadline which passed before its task opened counts against the case: see
	// Overdue.Counts. A released version must not gain it, since its running cases would not replay.
	CountsPassedDeadlines bool `json:"-"`
	// NoAddedSigners means that its tasks offer no added signers (前加签, 后加签), because the law names everybody who
	// signs.
	NoAddedSigners bool `json:"-"`
	// Displays are the notices without which the matter may not go on (公示).
	Displays []Display `json:"displays,omitempty"`
	// Investigations are the stages that reply to objections to its notices.
	Investigations []string `json:"-"`
	// Children are the procedures of the cases that it opens for each community. Its check of vacant
	// posts includes theirs.
	Children []Kind `json:"-"`
	// Pauses is the post that may pause the clocks of a case (中止计时); empty: none.
	Pauses Role `json:"pauses,omitempty"`
	// WorkAcceptance is the answer with which a unit accepts the work. During execution that unit may report that more
	// is demanded than was agreed (反映加码).
	WorkAcceptance *StageAnswer `json:"bears,omitempty"`
	// Ends overrides the labels of final states where the default ones say too little: 申请单位终止.
	Ends map[CaseState]string `json:"ends,omitempty"`
	// ExportedEnds overrides Ends in state_name and in exported files, whose words programs compare: 准入后撤销.
	ExportedEnds map[CaseState]string `json:"-"`
	// ExecutionName overrides the label of the state Executing: 已准假.
	ExecutionName string `json:"-"`

	// Schema is the JSON Schema of the application form, UI its layout hints; both are embedded files of the kind.
	Schema json.RawMessage `json:"schema"`
	UI     json.RawMessage `json:"ui"`

	FieldRules
	Withdrawal
	Voting
	WaitTexts
	Origin

	versions *versioned // nil if its steps have never changed: see WithVersions

	Withheld      Withheld      `json:"-"`
	PublicAnswers PublicAnswers `json:"-"`
}

// FieldRules name the fields of a form that are not simply entered by the applicant and corrected later.
type FieldRules struct {
	// Fixed are form fields that no supplement (补正) can change, because they have already taken effect.
	Fixed []string `json:"fixed,omitempty"`
	// Early are fields that a stage asks for and a filing may propose already.
	Early []string `json:"-"`
	// Computed are fields that nobody enters: the intake derives them (Check.Derived), and a new round may empty them.
	Computed []string `json:"-"`
	// UnusedFields are private fields that this version does not store. They hide nothing, so that the hashes of its
	// cases stay readable.
	UnusedFields []string `json:"-"`
	// Amounts are the sums of money that are approved and then paid, in the order in which they are entered.
	Amounts []string `json:"-"`
	// Subjects are the dotted paths of the texts in the form that name the people whom a case concerns. A blacked-out
	// archive hides these names wherever they occur.
	Subjects []string `json:"-"`
	// Payees are the fields that say to whom, or to which account, they are paid.
	Payees []string `json:"-"`
	// MoneyInputs are further typed fields that decide an amount or a payee, such as a budget. Their authors do
	// not approve them.
	MoneyInputs []string `json:"-"`
	// AmountSources has, for each computed amount, the typed fields from which it follows.
	AmountSources map[string][]string `json:"-"`
	// Invoices are the fields with the numbers of the invoices that a case claims or pays.
	Invoices []finance.InvoiceField `json:"-"`
	// Formulas is nil for a built-in procedure.
	Formulas Formulas `json:"-"`
	// PeriodicStages are the stages of a definition that are repeated in each period.
	PeriodicStages []string `json:"-"`
	// PeriodRuns has the periods of those among them that are certain to be asked in each.
	PeriodRuns map[string]PeriodRun `json:"-"`
	// Tables keep the fields that are filled in for each unit or period.
	Tables []Table `json:"-"`
}

// Withdrawal says until when the applicant can withdraw a case (撤销). The zero value means until its end.
type Withdrawal struct {
	// Sealed names the stage whose answer, or noted silence, makes the case irrevocable; empty: none. A case that
	// skips it is shown as irrevocable once it is being executed, so its workflow must call MakeIrrevocable by then.
	Sealed string `json:"sealed,omitempty"`
	// SealedToo names a later stage that does the same, for cases that skip Sealed.
	SealedToo string `json:"-"`
	// Unsealed names the stages that open only while no answer to Sealed stands. From then on the case can be withdrawn
	// again, so its workflow must call AllowWithdrawal before them.
	Unsealed []string `json:"-"`
	// Bound makes a case irrevocable from its filing, because a third party has requested it.
	Bound bool `json:"bound,omitempty"`
	// SealedWhy is the message for an attempt to withdraw an irrevocable case.
	SealedWhy string `json:"sealed_why,omitempty"`
	// SettlesFirst is set if a withdrawn case stays open until it has paid its debt: see Intake.FindDebt.
	SettlesFirst bool `json:"-"`
	// AbortHint is shown to a user who is about to withdraw or terminate a case.
	AbortHint string `json:"-"`
}

// IsSealedBy reports whether the answer to a stage makes the case irrevocable, so that it can no longer be withdrawn.
func (w Withdrawal) IsSealedBy(stage string) bool {
	return w.Sealed != "" && (stage == w.Sealed || stage == w.SealedToo)
}

// Voting describes a procedure whose matter people decide by vote.
type Voting struct {
	// Voters decide the matter together; empty: posts do. If it is set, the Party secretary only advises: see
	// ExcludesApplicant.
	Voters string `json:"voters,omitempty"`
	// Board is the additional page that each of its cases has, such as Polls; empty: none.
	Board string `json:"board,omitempty"`
	// Organisers are the posts that organise its votes: those of the unit that holds one, and a street for the
	// communities below it. Witnesses may also enter what came in on paper or at the door: each sheet needs two people.
	Organisers []Role `json:"organisers,omitempty"`
	Witnesses  []Role `json:"witnesses,omitempty"`
	// Clerks lets colleagues be named for the organiser's clerical work in one case.
	Clerks Clerking `json:"-"`
}

// WaitTexts says how pages describe the waits of a case.
type WaitTexts struct {
	// Beginnings has the waits, by Waiting.What, that end when a day begins. Pages name that day, not the one before.
	// A value says what begins then, and replaces the recorded text of the wait unless it is empty.
	Beginnings map[string]string `json:"-"`
	// Awaits names the party that acts during a wait for time, by Waiting.What.
	Awaits map[string]AwaitedParty `json:"-"`
	// Meanwhile has the sentences that say what people may or must do during a wait, by Waiting.What.
	Meanwhile map[string]string `json:"-"`
}

// Origin is set for a procedure that a district has defined as data (package flow).
type Origin struct {
	District   string `json:"-"` // the district that defined it
	Definition string `json:"-"` // the digest of its text
	Public     bool   `json:"-"` // residents file it too
	Street     string `json:"-"` // the only street that offers it; empty: the whole district does
	Confined   bool   `json:"-"` // see Filing.Confined
}

// IsOfferedIn reports whether a district can file the procedure.
func (p Procedure) IsOfferedIn(district string) bool {
	return !p.Retired && (p.District == "" || p.District == district)
}

// AwaitedParty is the party that acts during a wait, and what it does: 供应商 提交响应文件.
type AwaitedParty struct {
	Who  string `json:"who" doc:"the party for which the case waits, in Chinese: 供应商"`
	Does string `json:"does" doc:"the action that is awaited, in Chinese: 提交响应文件"`
}

// StageAnswer identifies an answer to a stage: see Procedure.WorkAcceptance.
type StageAnswer struct {
	Stage  string `json:"stage"`
	Answer Answer `json:"answer"`
}

// NamesShownFields reports whether the procedure's stages say which fields their tasks show: see Stage.Shows.
func (p Procedure) NamesShownFields() bool {
	return slices.ContainsFunc(p.Stages, func(s Stage) bool { return len(s.Shows) > 0 })
}

// CanBeStartedBy reports whether a post of the role may start the procedure.
func (p Procedure) CanBeStartedBy(r Role) bool {
	return !p.Child && (p.namesStarter(r) || p.isRequester(r))
}

func (p Procedure) namesStarter(r Role) bool {
	return p.Initiator.Includes(r) ||
		slices.ContainsFunc(p.Also, func(starter Role) bool { return starter.Includes(r) })
}

func (p Procedure) isRequester(r Role) bool {
	return slices.ContainsFunc(p.Requesters, func(entry Role) bool {
		return r == entry || (r.Own() && entry == OwnRole(r.Level(), "", nil))
	})
}

// SeatOf returns the seat of a stage in a case that was filed in the role filedAs.
func (p Procedure) SeatOf(s Stage, filedAs Role) Seat {
	if s.ForRequester && p.isRequester(filedAs) && !(s.NotForPayer && slices.Contains(FinanceRoles(), filedAs)) {
		return Seat{Role: filedAs, Where: AtInitiator}
	}
	return s.Seat
}

// CanBeOpenedFor reports whether another case may open the procedure in the name of a post.
func (p Procedure) CanBeOpenedFor(r Role) bool {
	return p.namesStarter(r) || slices.Contains(p.ExOfficio, r)
}

// Stage finds a stage by its stable name.
func (p Procedure) Stage(name string) (Stage, bool) {
	if name == ConfirmationStage {
		return p.confirmation(), true
	}
	return slicex.Find(p.Stages, func(s Stage) bool { return s.Name == name })
}

// Segments returns the parts of the stage bar, in order: the phases of the graph. A definition's graph also has phases
// in which nobody acts, so there the stages give them.
func (p Procedure) Segments() (names []string) {
	if p.Definition == "" && p.Graph != nil {
		return p.Graph.PhaseNames()
	}
	for _, s := range p.Stages {
		isRepair := strings.HasSuffix(s.Name, CallFailedSuffix) || strings.HasSuffix(s.Name, ChildFailedSuffix)
		if s.Segment != "" && s.Amends == nil && !isRepair && !slices.Contains(names, s.Segment) {
			names = append(names, s.Segment)
		}
	}
	return names
}

// Display is a notice that must have been published before the matter goes on. The notice itself has
// the display period.
type Display struct {
	What   string   `json:"what"`  // code of the notice
	Title  string   `json:"title"` // 清册公示
	Basis  Basis    `json:"basis"`
	Before []string `json:"before"` // stages and clocks of the case that may not begin earlier
	// MayBeOnPaper says that the display may have been held outside the platform. Its notice then has no last day.
	MayBeOnPaper bool `json:"-"`
}
