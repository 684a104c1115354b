package flow

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// Procedure compiles the definition into the procedure.Procedure that workflows and pages use. The result has no
// form: see Published.
func (d *Definition) Procedure() procedure.Procedure {
	d = d.Expand()
	p := procedure.Procedure{
		Name:           d.Name,
		Summary:        d.Summary,
		Duration:       d.Duration,
		Prepare:        append([]string{}, d.Prepare...),
		Prefix:         d.Prefix,
		Pauses:         d.Pauses,
		Figures:        map[string]int64{},
		Investigations: d.objectionStages(),
	}

	p.Street, p.Confined = d.StreetCode(), d.Confined
	if len(d.Starts) > 0 {
		p.Initiator, p.Also = d.Starts[0], d.Starts[1:]
	}
	d.compileList(&p, nil, d.Order)
	p.Beginnings = d.describeRepetitions()
	p.SealedWhy = phrase.If(d.RecordsPayment(), "款项已发放，无法撤回，请联系办理单位。")
	p.ExecutionName = d.executionName()
	p.Tables = d.compileTables()
	d.compileMoney(&p)
	d.markApplicantRecusal(&p)
	d.markSoleApprovals(&p)
	markCallBacks(p.Stages)
	return p
}

// executionName returns the text of the definition's only phase, if it is fixed and short enough to label a state.
// Otherwise it returns "".
func (d *Definition) executionName() string {
	const longestLabel = 5
	phases := slicex.Filter(d.Lines(), func(l *Line) bool { return l.Phase != "" })
	if len(phases) != 1 {
		return ""
	}
	text := phases[0].Phase
	return phrase.If(len([]rune(text)) <= longestLabel && len(VariablesIn(text)) == 0, text)
}

// compileList adds to p the stages in a list of steps (lines) and in its nested lists, with their periods. around has
// the enclosing lines.
func (d *Definition) compileList(p *procedure.Procedure, around []Line, list []Line) {
	for i, l := range list {
		for _, inner := range l.Lists() {
			d.compileList(p, slices.Concat(list, around), inner)
		}
		if l.Open != nil {
			d.compileOpen(p, l)
		}
		if l.Call != nil {
			p.Stages = append(p.Stages, d.CallFailedStage(l.Name))
		}

		if l.Ask == nil {
			continue
		}
		s := d.compileStage(list, i, around)
		if len(l.Ask.Within) == 1 { // otherwise the period depends on the case's values
			p.Figures[l.Name] = int64(l.Ask.Within[0].N)
		}

		p.Stages = append(p.Stages, s)
		if !d.IsInChange(l.Name) {
			p.Decides = append(p.Decides, s.Title)
		}
	}
}

// compileStage converts the stage of the line list[i] to a procedure.Stage. around has the lines of
// the enclosing lists.
func (d *Definition) compileStage(list []Line, index int, around []Line) procedure.Stage {
	name, stage := list[index].Name, list[index].Ask
	out := procedure.Stage{
		Name:       name,
		Title:      stage.Title,
		Segment:    cmp.Or(stage.Segment, stage.Title),
		Does:       stage.Does,
		Basis:      stage.Basis,
		Sign:       stage.Sign,
		Quorum:     stage.Quorum,
		Seat:       d.Seat(stage.Who),
		EscalateTo: d.Seat(*cmp.Or(stage.Above, &d.Above)),
		Undated:    stage.Undated,
		Clock:      stage.On,
		RemindDays: 2,
		System:     stage.System,
		Advises:    stage.Advises,
		Pays:       d.compilePayment(stage.Payment),
	}

	out.Seat.OrHead = d.FallsToHead(stage)
	out.Excludes, out.OtherLeader = d.recusedParties(out.Seat), d.keepsLeadersRequests(out.Seat)
	out.Judges = stage.Who.Leader != "" // nobody is his own leader
	if stage.Sign == procedure.Single && (d.MayAskSeveral(stage.Who) || stage.System != "") {
		out.Sign = procedure.Any
	}

	within := stage.Within
	if clock := d.Clock(stage.On); clock != nil {
		within = clock.Within
	}

	// Prefer a period in days as the unit of the remaining time. A task that is due within a day shows hours anyway.
	for _, period := range within {
		if out.Within == nil || out.Within.Unit == calendar.Hour || period.Unit == calendar.Workday {
			out.Within = &procedure.Span{Figure: name, Unit: period.Unit}
		}
	}

	if f := d.Field(stage.Due); f != nil {
		out.Undated = "以「" + f.Title + "」为期限"
	}
	if stage.Silence != "" {
		out.Silence = procedure.Noted
	}

	out.Asks = d.FieldsAskedAt(name)
	if stage.Corrects {
		out.Writes = []string{procedure.Application}
	}

	out.EditsForm, out.Anew = stage.Corrects || len(out.Asks) > 0, len(out.Asks) > 0 && !stage.Corrects
	out.Binding = stage.Binding || out.EditsForm || stage.RecordsPayment() || stage.System != ""
	out.CanTakeBack = !out.Binding && stage.Sign == procedure.Single
	for _, a := range stage.Answers {
		o, next := d.compileOption(a, list, index, around)
		out.Options = append(out.Options, o)
		out.CanTakeBack = out.CanTakeBack && next && len(a.Clocks) == 0 && !a.Aside
	}

	out.Lane = d.CompileLane(name)
	stage.compileReporting(&out)
	d.compileChange(list[index], &out)
	if stage.HasDetour() && stage.On == "" {
		out.Clock = name
	}

	if len(stage.Back) > 0 {
		out.Options = append(out.Options, procedure.Option{
			Answer:  procedure.Return,
			Label:   "退回",
			Effect:  procedure.Back,
			Opinion: true,
		})
	}

	out.AwaitsCorrection = slices.ContainsFunc(stage.Answers, func(a Answer) bool { return a.Pays })
	out.Reviews = d.checkedFields(name, out.Options)
	for _, back := range stage.Back {
		out.CanTakeBack = out.CanTakeBack && LineIndex(list, back) >= 0 && len(list[LineIndex(list, back)].When) == 0
	}

	return out
}

// compileOption converts an answer of the stage list[i] to a button; around has the lines of the enclosing lists. next
// is true if the answer always leads directly to a stage of the same list that a person answers. Only such an answer
// can be taken back.
func (d *Definition) compileOption(
	a Answer, list []Line, index int, around []Line,
) (option procedure.Option, next bool) {
	option = procedure.Option{
		Answer:     a.Answer,
		Label:      a.Label,
		Said:       a.summary(),
		Effect:     procedure.Forward,
		Attachment: a.Attachment,
		Opinion:    a.Opinion || a.Means == MeansRefusal,
		Danger:     a.Danger,
		Told:       a.Told,
		Resident:   a.Resident,
		Applicant:  a.Resident != "" && list[index].Ask.Corrects,
		SkipsForm:  a.SkipsForm,
		Pays:       a.Pays,
	}

	option.Consents = a.meansConsent()
	option.Returns = a.Means == MeansReturn
	option.OffPlatform = d.recordsOutsideAct(list[index], a)
	if a.Names != nil {
		option.To = &procedure.Addressee{
			Role:   a.Names.Role,
			Levels: a.Names.Levels,
			People: a.Names.People,
			Least:  a.Names.Least,
		}
		option.Label = strings.TrimSuffix(a.Label, "…") + "…"
	}

	index++
	if a.Then != "" {
		index = LineIndex(list, a.Then)
	}

	var to *Line
	switch {
	case a.Then == Back:
		option.After = "返回提出申请的环节继续办理"
	case index < 0:
		to = slicex.Locate(around, func(l Line) bool { return l.Name == a.Then })
	case index < len(list):
		to = &list[index]
	}

	if to != nil && len(to.When) > 0 && a.Means == MeansRefusal {
		to = d.skipAlternativeRefusals(to)
	}
	if to == nil || len(to.When) > 0 {
		return option, false
	}

	if to.End != nil && to.End.State != procedure.Completed {
		option.Effect = procedure.Stop
		option.Opinion = true
		option.After = "办件结束，" + to.End.State.Ending()
		return option, false
	}

	option.After = d.describeIssuing(to)
	if to.Issue != nil {
		if end := refusalAfterDocuments(to, list, around); end != nil {
			option.Effect = procedure.Stop
			option.Opinion = true
			option.After = option.After + "；办件结束，" + end.State.Ending()
			return option, false
		}
	}

	next = IsHumanStage(to) && index >= 0
	for index >= 0 && index+1 < len(list) && len(list[index+1].When) == 0 && to.IsAutomaticStep() {
		index++
		to = &list[index] // the button names the next stage, not the automatic lines before it
	}

	switch {
	case to.Ask != nil:
		option.Then = []string{to.Name}
	case to.End != nil:
		option.Last = true
	case to.Show != nil && to.Show.For != nil:
		option.After = "公示 " + to.Show.For.Length().String()
	}

	return option, next
}

// skipAlternativeRefusals returns the first line without a condition at or after from, if it and all lines passed over
// are documents or ends that turn the application down. Otherwise it returns from.
func (d *Definition) skipAlternativeRefusals(from *Line) *Line {
	at := LineIndex(d.Order, from.Name)
	for ; at >= 0 && at < len(d.Order) && len(d.Order[at].When) > 0; at++ {
		if l := d.Order[at]; l.Issue == nil && (l.End == nil || !l.End.TurnsDown()) {
			return from
		}
	}
	if at < 0 || !IsRefusal(d.Order, at) {
		return from
	}
	return &d.Order[at]
}

// Seat converts a Who into a procedure.Seat. If answers assign the case to w (派单), the seat has the role that the
// first of them names.
func (d *Definition) Seat(w Who) procedure.Seat {
	if IsBuiltInPlace(w.At) {
		seat := d.PostOf(w).placedSeat()
		seat.Leader = w.Leader
		return seat
	}
	if w.IsFiler() {
		return procedure.Seat{Role: d.FirstStarter(), Where: procedure.AtFiler}
	}
	if n := d.FindNaming(w.At); n != nil {
		w.Role = n.Role
	}
	return procedure.Seat{Role: w.Role, Where: procedure.AtTarget}
}

// IsBuiltInPlace reports whether at is one of the built-in places (procedure.Where).
func IsBuiltInPlace(at string) bool {
	return slices.Contains([]procedure.Where{
		procedure.AtInitiator, procedure.AtDistrict, procedure.AtStreets, procedure.AtCommunities,
	}, procedure.Where(at))
}

// FindNaming returns the first Naming by which an answer assigns the case (派单) under the name as, or nil.
func (d *Definition) FindNaming(as string) *Naming {
	for _, l := range d.Lines() {
		if l.Ask == nil {
			continue
		}
		if a := slicex.Locate(
			l.Ask.Answers,
			func(a Answer) bool { return a.Names != nil && a.Names.As == as },
		); a != nil {
			return a.Names
		}
	}
	return nil
}

// MayAskSeveral reports whether the assignee w can stand for more than one unit or person.
func (d *Definition) MayAskSeveral(w Who) bool {
	if w.Everyone || d.choosesPeople(w) {
		return true
	}
	switch procedure.Where(w.At) {
	case procedure.AtDistrict:
		return len(w.Units) != 1
	case procedure.AtStreets, procedure.AtCommunities:
		f := d.Field(d.Concerned)
		return f != nil && f.Type == procedure.FieldUnits
	}
	return false
}

// IsLater reports whether the line named stage comes after the line named than, and not in a parallel lane. ""
// stands for the filing.
func (d *Definition) IsLater(stage, than string) bool {
	lines := d.Lines()
	at := func(name string) int { return slices.IndexFunc(lines, func(l *Line) bool { return l.Name == name }) }
	return at(stage) > at(than) && !d.AreParallel(stage, than)
}

// Row returns the payload of the event with which an entry writes a row into its register: columns,
// state, readers and key.
func (d *Definition) Row(e Entry) procedure.Registered {
	row := procedure.Registered{
		Register: e.Register,
		State:    e.State,
		Readers:  e.Readers,
		Posts:    e.Posts,
		Key:      e.Key,
		KeyField: e.KeyField,
	}

	if d.RecordsResidentData(e) { // as the privacy notice for residents says
		row.Readers = procedure.ReadersCase
	}
	row.Columns = slicex.Map(e.Fields, func(name string) procedure.Column { return d.Field(name).toRegisterColumn() })
	if len(e.Fields) > 0 && d.Field(e.Fields[0]).Type == procedure.FieldChoice { // many cases share a choice
		row.Key = cmp.Or(row.Key, procedure.KeyCase)
	}

	return row
}

// RequiredPost returns the role that the units chosen in a field must have: the role of the first stage that is
// assigned to those units, or else the usual role at their level.
func (d *Definition) RequiredPost(f Field) procedure.Role {
	for _, l := range d.Lines() {
		at, within := f.Name, []*Line{l}
		if l.Each != nil && l.Each.Of == f.Name {
			at, within = Unit, FlattenLines(l.Each.Do)
		}
		if asks := slicex.Locate(
			within,
			func(l *Line) bool { return l.Ask != nil && l.Ask.Who.At == at },
		); asks != nil {
			role := (*asks).Ask.Who.Role
			if role.IsOffice() { // a unit without the office can be chosen too
				return procedure.HeadAt(role.Level())
			}
			return role
		}
	}
	return UsualPost(f.Level)
}

// UsualPost returns the post that handles the cases of a unit at a level.
func UsualPost(level procedure.Level) procedure.Role {
	switch level {
	case procedure.Community:
		return procedure.CommunityDirector
	case procedure.Street:
		return procedure.StreetOffice
	}
	return procedure.DepartmentClerk
}

// ChildKey returns the key of the case that a line opens when it is reached for the nth time.
func ChildKey(line string, n int) string { return line + "-" + strconv.Itoa(n) }

// LineOf returns the name of the line that opened the child case with this ChildKey.
func LineOf(key string) string {
	line, _, _ := strings.Cut(key, "-")
	return line
}
