package flow

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Definition is the whole file, which describes one procedure: who may file it, its form, and its steps. Fields,
// lines, clocks and assignees named by answers share one namespace; a text uses one as {name}.
type Definition struct {
	Format int `json:"format" doc:"the version of this format: 11. A definition is stored with an earlier one only if it would otherwise mean something else"`
	// Template is the library template that it was copied from. What the law fixes there cannot be changed.
	Template string           `json:"template,omitempty"`
	Name     string           `json:"name" doc:"the procedure's name"`
	Summary  string           `json:"summary" doc:"the procedure's purpose, in one sentence"`
	Duration string           `json:"duration,omitempty" doc:"the time that a case takes, in words"`
	Prepare  []string         `json:"prepare,omitempty" doc:"the things to have at hand"`
	Prefix   string           `json:"prefix" doc:"the prefix in case numbers: two to four capital letters"`
	Starts   []procedure.Role `json:"starts" doc:"the posts that may file it; staff.street, staff.community or staff.department for all posts of a level"`
	Public   bool             `json:"public,omitempty" doc:"whether residents file the procedure too, without an account"`
	// Street makes it that street's own: only the street and its communities are offered it, and its
	// administrator edits it.
	Street   *NamedUnit `json:"street,omitempty"`
	Confined bool       `json:"confined,omitempty" doc:"whether only the filer, those who are asked or get a copy, 督查, 审计 and 运行监控 see a case. It is fixed at the filing"`
	// Discreet says when a case is hidden from the community concerned, which may be the subject of the complaint:
	// nobody there sees it unless it is assigned to them.
	Discreet []Test `json:"discreet,omitempty"`
	Title    string `json:"title" doc:"the title of a case: a text with variables"`
	// Urgent says when a case is an emergency: its title says so, the resident is shown the emergency numbers, and the
	// superior of a late stage is notified at once.
	Urgent []Test     `json:"urgent,omitempty"`
	Reopen *Reopening `json:"reopen,omitempty" doc:"the terms on which a resident can file a completed case again (重办)"`
	// Triage names a checkbox that the server ticks if another system leaves a field empty which the first
	// stage revises (分派).
	Triage string `json:"triage,omitempty"`
	// Schedule has cases filed without anybody asking (定期发起).
	Schedule *Schedule `json:"schedule,omitempty"`
	// Concerned is the field that names the communities concerned, or the street; empty: the unit that files.
	Concerned string         `json:"concerned,omitempty"`
	Above     Who            `json:"above" doc:"the post that is told when a stage is late"`
	Pauses    procedure.Role `json:"pauses,omitempty" doc:"the post that may make its clocks stand still"`
	Form      []Field        `json:"form" doc:"the fields of the filing and of all stages"`
	Retained  string         `json:"retained,omitempty" doc:"the reason why the private fields are never erased; empty: they are, after the retention period"`
	Appeal    string         `json:"appeal,omitempty" doc:"the way of appeal that {case.appeal} prints; absent: only where to complain"`
	Clocks    []Clock        `json:"clocks,omitempty" doc:"deadlines that span several stages"`
	Order     []Line         `json:"order" doc:"the lines, from the filing on"`

	// PostTitles are today's titles of the district's own posts, for the texts of a check. They are not stored.
	PostTitles map[procedure.Role]string `json:"-"`
	// Children are the procedures that it may open, for the list of changes. They are not stored.
	Children map[procedure.Kind]procedure.Procedure `json:"-"`
}

// Field is one input of a case's form, which is filled in at the filing or at a later stage, or computed by the
// server.
type Field struct {
	Name     string              `json:"name" doc:"the name by which texts and conditions refer to the field"`
	Title    string              `json:"title" doc:"the field's label"`
	Type     procedure.FieldType `json:"type" enum:"text,long,phone,number,money,date,choice,yes,unit,units,choices,id,account,rows,file" doc:"the kind of value that the field holds. An id is a resident identity number, and an account the number of a bank account; both must be private"`
	Help     string              `json:"help,omitempty" doc:"a hint that is shown below the field"`
	Optional bool                `json:"optional,omitempty" doc:"whether the field may stay empty; a text then prints （未填）"`
	Choices  []Choice            `json:"choices,omitempty" doc:"the options of a field of type choice or choices"`
	Level    procedure.Level     `json:"level,omitempty" enum:"department,street,community" doc:"the level of the units that can be chosen"`
	Most     int64               `json:"most,omitempty" doc:"the most characters, units, choices, rows (20, up to 100) or files (10, up to 30), or the largest number; money in fen"`
	// Within names an earlier field that bounds this one: a number is no larger, a day no earlier.
	Within string `json:"within,omitempty"`
	// Ahead is the minimum distance of a day from today.
	Ahead    *Period  `json:"ahead,omitempty"`
	Happened Happened `json:"happened,omitempty" enum:"by_today,during_stage" doc:"the days that are allowed where the field records something that has taken place, and so cannot be after today"`
	At       string   `json:"at,omitempty" doc:"the stage that asks for it; absent: the filing"`
	When     []Test   `json:"when,omitempty" doc:"the conditions under which the field is asked. These test earlier choices and ticks, without or"`
	// Only are the stages whose holders may read it, beside whoever filed it, 督查 and 审计; empty: all
	// who see the case.
	Only []string `json:"only,omitempty"`
	// Shared names a checkbox with which the applicant shares such a field with all who handle the case.
	Shared string `json:"shared,omitempty"`

	// Places are the decimal places of a number. Its values and figures are integers of the last place,
	// as money is in fen.
	Places  int     `json:"places,omitempty"`
	Unit    string  `json:"unit,omitempty" doc:"the unit of a number: 平方米"`
	Least   int64   `json:"least,omitempty" doc:"the smallest number, or the fewest rows or choices"`
	Columns []Field `json:"columns,omitempty" doc:"the columns of a field of type rows: up to 12 of text, phone, number, money, date, choice, yes, id or account. With an id, an account or a phone the table must be private"`
	Lists   string  `json:"lists,omitempty" doc:"an earlier identity number that one row of this table should have, or the form warns. A correction of it or its name is made in both places"`
	Unique  bool    `json:"unique,omitempty" doc:"whether no two rows may have the same value in this column"`

	Invoice InvoicePart `json:"invoice,omitempty" enum:"number,code" doc:"the part of an invoice that this text column holds, in a table of the filing. An invoice is claimed once in a district"`

	Unprinted bool `json:"unprinted,omitempty" doc:"whether a document prints the table without this column"`

	Computed *Computed `json:"computed,omitempty" doc:"the formula by which the server computes the value; nobody fills it in"`
}

// Choice is one option of a field. A test may name its Group instead, such as the category of a kind of problem.
type Choice struct {
	Title string `json:"title" doc:"the text that is shown and stored"`
	Group string `json:"group,omitempty" doc:"a name for several choices"`
}

// Test is a condition on the value of a field, or on the last answer of a stage, such as "the amount is more than
// 2,000 yuan". It makes one comparison, with one of the keys `is`, `at_least`, `more_than`, `share`, `before` and
// `after`. If the field is empty or the stage has no answer yet, the comparison is false, so the condition holds only
// with `not: true`. To test whether a checkbox is ticked, compare it with "yes".
type Test struct {
	Of       string   `json:"of" doc:"a field; a stage or a linked case, for its last answer; or case.filer, for the post in which the case was filed"`
	Is       []string `json:"is,omitempty" doc:"the value, its group, or any ticked choice is one of these"`
	AtLeast  *int64   `json:"at_least,omitempty" doc:"the number reaches this; money in fen"`
	MoreThan *int64   `json:"more_than,omitempty" doc:"the number exceeds this"`
	Share    *Share   `json:"share,omitempty" doc:"the number reaches a share of an earlier one, which is not 0"`
	Before   *Gap     `json:"before,omitempty" doc:"the date is at least so long before another"`
	After    *Gap     `json:"after,omitempty" doc:"the date is at least so long after another"`
	Not      bool     `json:"not,omitempty" doc:"whether this test is negated; its alternatives are not"`
	Or       []Test   `json:"or,omitempty" doc:"alternatives: the condition also holds if one of these does"`
	Fixed    bool     `json:"fixed,omitempty" doc:"whether the law fixes the test, so that no copy changes it"`
}

// Share is the part of an earlier field that a number must reach: 到会人数过应到人数的半数.
type Share struct {
	rules.Ratio
	Of string `json:"of" doc:"the field that is the whole. The share may exceed 1"`
}

// Period is a length of time, such as 5 working days. Where a key takes a list of periods, the first one whose
// conditions (`when`) hold applies, so an urgent case can get less time than others. The last period in the list is
// the default, and has no conditions.
type Period struct {
	N     int           `json:"n" doc:"the number of units"`
	Unit  calendar.Unit `json:"unit" enum:"hour,day,workday,month,year" doc:"a workday follows the official calendar"`
	When  []Test        `json:"when,omitempty" doc:"the conditions under which the period applies"`
	Fixed bool          `json:"fixed,omitempty" doc:"whether the law fixes the period, so that no copy changes it"`
}

// Who says who gets a task or a copy: it names a post, such as a street's head, and the unit in which to look for that
// post's holder.
type Who struct {
	Role procedure.Role `json:"role,omitempty" doc:"a post, own.LEVEL.TITLE for one of the district's own, or office.LEVEL.NAME for any member of an office; absent where an answer has named the holder; with leader, absent: the unit's head"`
	At   string         `json:"at" doc:"the place of the post: initiator, district, streets, communities or case.filer (the person; his consent never counts); a field of one unit; what an answer names; or unit within each"`
	// Units narrow the district to some units. One that is merged later leads to its successor.
	Units []NamedUnit `json:"units,omitempty"`
	// Person is asked by name while holding the post in the one named unit. Afterwards the post is asked.
	Person   *NamedPerson `json:"person,omitempty"`
	Everyone bool         `json:"everyone,omitempty" doc:"whether each holder of the post is asked; absent: one for each unit"`
	Leaders  []Leader     `json:"leaders,omitempty" doc:"the rules for which holder of the post is asked, by the post of the filer (分工)"`
	// Leader divides the stage by the filer's appointment. Role, or without it the unit's head, is asked
	// where nobody is named.
	Leader procedure.Leader `json:"leader,omitempty" enum:"office,superior" doc:"the filer's manager who is asked, only in a stage, with at: initiator, or streets for his first superior there"`
}

// Clock is a deadline that spans several stages (全程时限), such as 20 working days for the whole case.
type Clock struct {
	Name   string          `json:"name" doc:"the name by which lines refer to the clock"`
	Title  string          `json:"title" doc:"the deadline's title"`
	Within []Period        `json:"within" doc:"the clock's length"`
	From   string          `json:"from,omitempty" doc:"a date field from whose day it counts, once that is filled in; absent: from its start"`
	Until  string          `json:"until,omitempty" doc:"an optional filed date on which it ends, if that is earlier and had not passed at its start. Residents do not fill it in"`
	Basis  procedure.Basis `json:"basis" doc:"the length's legal basis"`
	Late   *Copy           `json:"late,omitempty" doc:"a copy for the post that is told when the clock runs out (督办)"`
	Lapses string          `json:"lapses,omitempty" doc:"the case ends when it runs out, with these words"`
}

// Line is one step in the `order` of a definition. It has exactly one key that says what it does, such as `ask` or
// `end`. After a line, the case goes on to the next one, unless the line names another to jump to. The keys `side`,
// `each` and `every` contain their own lists of lines. A jump can lead to a line of the same list or of a list around
// it, but never into an inner list. A jump out of a list also ends the lists that run in parallel with it.
type Line struct {
	Name string `json:"name,omitempty" doc:"the name by which jumps, conditions and fields refer to the line"`
	When []Test `json:"when,omitempty" doc:"the conditions, all of which must hold, or the line is passed over"`
	// The checker refuses a path whose end does not fit its answers, unless one of these says why it may.
	Nonbinding string `json:"nonbinding,omitempty" doc:"the reason why a case may complete after a refusal by this stage or linked case"`
	Unapproved string `json:"unapproved,omitempty" doc:"the reason why a case may get to this phase, completed end, payment or granting paper without anybody's consent"`

	Ask   *Stage  `json:"ask,omitempty" doc:"a stage at which somebody answers"`
	Side  []Lane  `json:"side,omitempty" doc:"lists that run side by side, until all have ended"`
	Each  *Each   `json:"each,omitempty" doc:"one list for each unit of a field"`
	Every *Every  `json:"every,omitempty" doc:"a list after each of several periods"`
	Show  *Notice `json:"show,omitempty" doc:"a notice; with a period the case waits while it hangs (公示)"`
	Copy  *Copy   `json:"copy,omitempty" doc:"a copy for information"`
	Wait  *Wait   `json:"wait,omitempty" doc:"a wait, which lets time pass"`
	Clock *Act    `json:"clock,omitempty" doc:"an operation that starts or changes a clock"`
	Enter *Entry  `json:"enter,omitempty" doc:"an entry, which writes a row of a register"`
	Open  *Open   `json:"open,omitempty" doc:"a linked case to file"`
	Call  *Call   `json:"call,omitempty" doc:"a request to another system"`
	Issue *Issue  `json:"issue,omitempty" doc:"a document from a template"`
	Phase string  `json:"phase,omitempty" doc:"the matter is approved and carried out from here on, with these words"`
	Go    string  `json:"go,omitempty" doc:"a line; or back, which ends the lines of a change"`
	End   *End    `json:"end,omitempty" doc:"an end, which closes the case"`
}

// Stage is a step (环节) that gives somebody a task, and waits for the answer.
type Stage struct {
	Title   string            `json:"title" doc:"the task's title"`
	Does    string            `json:"does" doc:"the duty, which completes «现在等 某某 …»"`
	Segment string            `json:"segment,omitempty" doc:"the stage's part of the stage bar; absent: its title"`
	Who     Who               `json:"who" doc:"the post asked"`
	Sign    procedure.Sign    `json:"sign,omitempty" enum:"all,any,in_turn,collect,quorum" doc:"the way in which several holders answer; absent: the first answer decides"`
	Quorum  *procedure.Quorum `json:"quorum,omitempty" doc:"the consent that is needed with sign: quorum. The stage has two answers, one of them object, and ends once the result is certain. Silence is no vote"`
	Basis   procedure.Basis   `json:"basis" doc:"the legal basis of the stage's duty and period"`

	Within  []Period `json:"within,omitempty" doc:"the stage's period. A stage has exactly one of within, on, due and undated"`
	On      string   `json:"on,omitempty" doc:"a clock on which it runs"`
	Due     string   `json:"due,omitempty" doc:"a field that names its last day"`
	Undated string   `json:"undated,omitempty" doc:"the reason why the stage has no period"`

	Above    *Who     `json:"above,omitempty" doc:"the post that is told when the stage is late, instead of that of the procedure"`
	Answers  []Answer `json:"answers" doc:"the possible answers; the first is the usual one"`
	Back     []string `json:"back,omitempty" doc:"earlier stages of the same list to which the stage can return the matter (退回)"`
	Silence  string   `json:"silence,omitempty" doc:"the line, or next, at which it goes on when nobody answers in time; absent: the duty remains"`
	Corrects bool     `json:"corrects,omitempty" doc:"whether the stage answers with the application corrected (补正)"`
	Binding  bool     `json:"binding,omitempty" doc:"whether the stage's answer cannot be taken back"`
	Internal bool     `json:"internal,omitempty" doc:"the resident who follows the case sees only its answers that are told"`

	Supplement *Supplement `json:"supplement,omitempty" doc:"an answer that returns the application to the applicant for correction (补正)"`

	Advises bool     `json:"advises,omitempty" doc:"whether the stage's answers are opinions for those who decide: its consent approves neither the case nor its money"`
	Payment *Payment `json:"payment,omitempty" doc:"the amount and the payee of the stage's answers with pays; absent before format 9: they are guessed from the titles of the fields"`

	SilenceWhen []Test `json:"silence_when,omitempty" doc:"the conditions under which silence applies; otherwise the duty remains"`
	System      string `json:"system,omitempty" doc:"the connection that answers it; who follows that up, and may answer in its place"`
	Coauthor    bool   `json:"coauthor,omitempty" doc:"whether the stage asks a co-author, whose silence counts as consent (政府信息公开条例, article 34). It needs 15 working days, and a later decision"`

	Anytime bool     `json:"anytime,omitempty" doc:"whether no line leads to the stage: its holder starts it during the execution, to enter a change. An answer that withdraws the case is possible earlier too"`
	Also    []Who    `json:"also,omitempty" doc:"further posts that may start an anytime stage"`
	Updates []string `json:"updates,omitempty" doc:"earlier fields that get their present values here, during the execution. A refusal or a return updates nothing"`

	Adopts map[string]string `json:"adopts,omitempty" doc:"the updated fields that nobody types here, each with the field in which its new value has been reported. An empty one leaves the value as it is"`
}

// Payment names the fields that the payer's checks compare with what was approved.
type Payment struct {
	Amount   string   `json:"amount,omitempty" doc:"the money field that is paid; absent: no amount is compared"`
	Limit    string   `json:"limit,omitempty" doc:"the approved money field from which it is paid, where nobody approves the amount itself. Payments with one limit are added up. Absent: the amount's within"`
	Payees   []string `json:"payees,omitempty" doc:"the fields with the payee's name. One that is entered later must agree with the earlier ones"`
	Accounts []string `json:"accounts,omitempty" doc:"the fields with the payee's account, which are compared in the same way. A field can be in both lists"`
	Bank     string   `json:"bank,omitempty" doc:"the field with the bank that keeps the account"`
	Until    []string `json:"until,omitempty" doc:"the date fields, such as a day of death, after whose day nothing is owed. If the case is completed after one is entered, later payments are listed for auditors"`
}

// Answer is one way in which the task of a stage can be answered, and appears as a button.
type Answer struct {
	Answer     procedure.Answer `json:"answer" doc:"a code; object is the refusal that ends a 会签"`
	Label      string           `json:"label" doc:"the button"`
	Means      Meaning          `json:"means,omitempty" enum:"consent,refusal,return,done" doc:"the answer's meaning for the application; absent before format 6: it is guessed"`
	Overrules  bool             `json:"overrules,omitempty" doc:"whether the answer sets aside the refusals of other stages, as a review does. The filer never gives it"`
	Said       string           `json:"said,omitempty" doc:"the answer's wording in the record; absent: the label"`
	Opinion    bool             `json:"opinion,omitempty" doc:"whether the answer needs an opinion"`
	Attachment bool             `json:"attachment,omitempty" doc:"whether the answer needs an attachment"`
	Danger     bool             `json:"danger,omitempty" doc:"the button is red"`
	When       []Test           `json:"when,omitempty" doc:"the conditions under which the answer is offered"`
	Names      *Naming          `json:"names,omitempty" doc:"the assignee to whom the answer gives the case"`
	Clocks     []Act            `json:"clocks,omitempty" doc:"the operations on clocks that the answer causes"`
	Then       string           `json:"then,omitempty" doc:"a line, or back; absent: the next"`
	// Aside marks a detour, such as 申请延期: the answer leads to a stage that can send the case back here (then:
	// back), while this stage's period keeps running.
	Aside bool `json:"aside,omitempty"`
	// SkipsForm marks an answer that is given without the fields of its stage, as a refusal or a request for more time
	// is. They may be empty afterwards.
	SkipsForm bool `json:"skips_form,omitempty"`
	// Pays: money has been paid. The case can no longer be withdrawn, and counts as an earlier case however it ends.
	Pays bool `json:"pays,omitempty"`

	Told     bool   `json:"told,omitempty" doc:"the resident who follows the case reads its opinion"`
	Resident string `json:"resident,omitempty" doc:"the label with which the resident may give it (回访, or 补正 where the stage corrects)"`

	Revises []string `json:"revises,omitempty" doc:"filed choices, or the community concerned, that are changed with it (更正)"`
	Joins   bool     `json:"joins,omitempty" doc:"whether the answer joins the case to an earlier one (并案); then is its own stage, for when they are separated"`
}

// Naming lets an answer assign the case to somebody (派单), whom later stages refer to by a name.
type Naming struct {
	As     string            `json:"as" doc:"the name that later stages use in at"`
	Role   procedure.Role    `json:"role" doc:"the post that is assigned"`
	Levels []procedure.Level `json:"levels,omitempty" enum:"city,district,department,street,community" doc:"the levels of the units that can be chosen"`
	People int               `json:"people,omitempty" doc:"the most holders of the post who are chosen by name; absent: one unit"`
	Least  int               `json:"least,omitempty" doc:"the fewest people who are chosen; absent: one"`
	Title  string            `json:"title,omitempty" doc:"the word for these people: 培养联系人"`
}

// Lane is one of several lists that run in parallel.
type Lane struct {
	Do []Line `json:"do" doc:"the lane's lines"`
}

// Each runs the same steps for several units in parallel, for example for every community that the applicant has
// chosen in the form. The key `of` names the field that lists the units, and `do` has the steps. In these steps, `at:
// unit` addresses a post in the unit whose steps are being run.
type Each struct {
	Of string `json:"of" doc:"a field of units"`
	Do []Line `json:"do" doc:"the lines"`
}

// Every repeats the steps in `do` at an interval, for example an inspection after every three months, four times in
// all. The texts of these steps can print the number of the repetition as `{period}`.
type Every struct {
	Period Period          `json:"period" doc:"the length of each. Its lines begin when those of the period before have ended"`
	Times  int             `json:"times" doc:"the number of periods"`
	Basis  procedure.Basis `json:"basis" doc:"the period's legal basis"`
	Do     []Line          `json:"do" doc:"the lines"`

	Separate bool `json:"separate,omitempty" doc:"whether each period has its own set of fields and its own row in a register"`

	From string `json:"from,omitempty" doc:"a date field from whose day the periods count; absent: from the day on which the line is reached. Whole runs of all periods that have passed since that day are left out"`
}

// Notice publishes an announcement (公告), or displays a notice for a period during which the case waits (公示).
type Notice struct {
	Title  string          `json:"title" doc:"the notice's title, with variables"`
	Text   string          `json:"text" text:"lines" doc:"the notice's text, with variables"`
	For    *Period         `json:"for,omitempty" doc:"the period for which the notice is displayed, while the case waits"`
	Basis  procedure.Basis `json:"basis,omitzero" doc:"that period's legal basis"`
	Signed string          `json:"signed,omitempty" doc:"a name, {case.host} or {case.handler}; absent: the handler, and before format 6 the host"`

	Objections string   `json:"objections,omitempty" doc:"the stage that replies to objections when the period ends; without any it is passed over. It has one holder, and no when, silence or back"`
	Hearing    *Hearing `json:"hearing,omitempty" doc:"the usual stage for objections, instead of one that objections names"`
}

// Copy tells a post about the case for information (抄送), and the case goes on without waiting for an answer.
type Copy struct {
	Who Who    `json:"who" doc:"the copy's recipient"`
	Why string `json:"why" doc:"a text with variables"`
}

// Wait holds the case for a period, or until the start of the day that a date field of the form gives.
type Wait struct {
	Title   string          `json:"title" doc:"the thing for which the case waits"`
	For     *Period         `json:"for,omitempty" doc:"a period"`
	Until   string          `json:"until,omitempty" doc:"a date field, instead of a period"`
	Through bool            `json:"through,omitempty" doc:"whether the wait lasts to the end of that day"`
	Basis   procedure.Basis `json:"basis" doc:"the wait's legal basis"`
}

// Act starts, stops, pauses, resumes or extends a clock, which is a deadline that spans several stages. Starting a
// running clock does nothing: after a return the legal period keeps running.
type Act struct {
	Do    Verb    `json:"do" enum:"start,stop,pause,resume,extend" doc:"the operation"`
	Clock string  `json:"clock" doc:"the clock's name; or stage, for the period of the stage that has gone aside"`
	By    *Period `json:"by,omitempty" doc:"the length of an extension"`
	Why   string  `json:"why,omitempty" doc:"the reason for a pause"`
}

// Verb is what an Act does.
type Verb string

// The verbs of clocks.
const (
	Start  Verb = "start"
	Stop   Verb = "stop"
	Pause  Verb = "pause"
	Resume Verb = "resume"
	Extend Verb = "extend"
)

// Entry writes fields of the form as a row into a register (台账), a table that collects data from many cases, and the
// first of these fields is the name of the row.
type Entry struct {
	Register string   `json:"register" doc:"the register's title. Procedures that name the same share it"`
	Fields   []string `json:"fields" doc:"the register's columns. A private one is not copied: the register reads it from the case, for those who may read it there"`
	Filer    bool     `json:"filer,omitempty" doc:"a further column names who filed the case"`
	Approver bool     `json:"approver,omitempty" doc:"a further column names who consented last"`
	State    string   `json:"state,omitempty" doc:"the state of the row; absent: unchanged"`
	// Otherwise keeps a project whose case was withdrawn from being 实施中 for ever.
	Otherwise string `json:"otherwise,omitempty" doc:"the state of the row if the case ends before it writes into this register again"`

	Readers  procedure.RegisterReaders `json:"readers,omitempty" enum:"case,posts,district" doc:"the readers of the row; absent: case, except in the registers of the templates. What residents fill in has only case, unless a notice publishes it"`
	Posts    []procedure.Role          `json:"posts,omitempty" doc:"the posts that read the row, with readers: posts"`
	Key      procedure.RegisterKey     `json:"key,omitempty" enum:"case,field,name" doc:"the thing that the entries of one row share. Absent: name where the first field names a thing, or else case"`
	KeyField string                    `json:"key_field,omitempty" doc:"the field with an identity number or a credit code, with key: field"`
}

// Open files another case (the linked case), such as an owners' vote, and waits for it to end. Its answer is completed
// or rejected. A case that could not be filed, or ended without a decision, gives no answer: see FailureStage.
type Open struct {
	Kind procedure.Kind    `json:"kind" doc:"the kind of the linked case. Cases nest at most three deep, and never in a cycle"`
	Take map[string]string `json:"take,omitempty" doc:"the linked case's fields that are copied from fields of this case"`
	Set  map[string]any    `json:"set,omitempty" doc:"the linked case's fields that always have the same value: a text, the code or title of a choice, a whole number (money in fen) or a tick"`

	Title  string            `json:"title,omitempty" doc:"the step's title: 业主表决"`
	Write  map[string]string `json:"write,omitempty" doc:"the linked case's text fields that are composed: texts with variables"`
	Who    *Who              `json:"who,omitempty" doc:"the post that completes its form, files it and runs it; absent: it is filed at once, in the name of whoever filed this case"`
	Within *Period           `json:"within,omitempty" doc:"the period in which that post files the linked case"`
	Fixed  bool              `json:"fixed,omitempty" doc:"whether the law fixes the linked case, so that no copy omits it, or changes its kind and constants"`
}

// End closes the case (办结).
type End struct {
	State procedure.CaseState `json:"state" enum:"completed,rejected,refused,withdrawn" doc:"the state in which the case ends"`
	Text  string              `json:"text" doc:"the result, with variables"`

	Letter *ClosingLetter `json:"letter,omitempty" doc:"the applicant is told in writing"`
}

// Reserved names.
const (
	Onward   = "next"   // the next line, for silence
	Back     = "back"   // the target that means the stage that is on a detour (Answer.Aside)
	OwnClock = "stage"  // the clock that means the period of the stage that is on a detour
	Unit     = "unit"   // the current unit within Each
	Round    = "period" // the number of the current period within Every
	Yes      = "yes"    // a ticked checkbox
)

// Lists returns the lists nested directly in a line.
func (l Line) Lists() [][]Line {
	switch {
	case l.Each != nil:
		return [][]Line{l.Each.Do}
	case l.Every != nil:
		return [][]Line{l.Every.Do}
	}
	return slicex.Map(l.Side, func(lane Lane) []Line { return lane.Do })
}

// hasLists reports whether Lists returns any list. Unlike Lists, it does not copy the line.
func (l *Line) hasLists() bool { return l.Each != nil || l.Every != nil || len(l.Side) > 0 }

// Length returns the period as a calendar.Period.
func (p Period) Length() calendar.Period { return calendar.Period{N: p.N, Unit: p.Unit} }

// Lines returns pointers to all lines of d.Order, including nested ones; each line comes before those nested in it.
func (d *Definition) Lines() []*Line { return FlattenLines(d.Order) }

// FlattenLines returns the lines of a list and of all lists nested in it, in the order of the file.
func FlattenLines(list []Line) []*Line {
	all := slices.Grow([]*Line(nil), 2*len(list)) // with room for nested lines
	for i := range list {
		all = append(all, &list[i])
		for _, inner := range list[i].Lists() {
			all = append(all, FlattenLines(inner)...)
		}
	}
	return all
}

// Line returns the line with the given name, or nil.
func (d *Definition) Line(name string) *Line {
	return FindLine(d.Order, func(l *Line) bool { return l.Name == name })
}

// FindLine returns the first line of FlattenLines(list) that matches, or nil, without making that list.
func FindLine(list []Line, matches func(*Line) bool) *Line {
	for i := range list {
		line := &list[i]
		if matches(line) {
			return line
		}
		if !line.hasLists() {
			continue
		}

		for _, inner := range line.Lists() {
			if found := FindLine(inner, matches); found != nil {
				return found
			}
		}
	}
	return nil
}

// HasLine reports whether some line matches, at any depth.
func (d *Definition) HasLine(matches func(*Line) bool) bool { return FindLine(d.Order, matches) != nil }

// Stage returns the stage of the line with the given name, or nil.
func (d *Definition) Stage(name string) *Stage {
	if l := d.Line(name); l != nil {
		return l.Ask
	}
	return nil
}

// Field returns the field with the given name, or nil.
func (d *Definition) Field(name string) *Field {
	for i := range d.Form { // slicex.Find would copy each field, and the checker calls this very often
		if d.Form[i].Name == name {
			return &d.Form[i]
		}
	}
	return nil
}

// Clock returns the clock with the given name, or nil.
func (d *Definition) Clock(name string) *Clock {
	return slicex.Locate(d.Clocks, func(clock Clock) bool { return clock.Name == name })
}

// Answer returns the answer with the given code, or nil.
func (s *Stage) Answer(code procedure.Answer) *Answer {
	for i := range s.Answers { // as in Field, slicex.Find would copy each element
		if s.Answers[i].Answer == code {
			return &s.Answers[i]
		}
	}
	return nil
}

// HasAnswer reports whether some answer of some stage satisfies is.
func (d *Definition) HasAnswer(is func(Answer) bool) bool {
	return d.HasLine(func(l *Line) bool {
		return l.Ask != nil && slices.ContainsFunc(l.Ask.Answers, is)
	})
}
