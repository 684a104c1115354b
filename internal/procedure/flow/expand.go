package flow

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A definition can use shorthands, which are single settings for common patterns such as asking the applicant for
// missing papers. Expand rewrites them as ordinary steps (lines), so the checker and the workflow know nothing of them.
// Running cases are replayed on the result, so only the wording of a shorthand's expansion may change.

// An added line has the name of the line that it belongs to, and one of these suffixes.
const (
	SupplySuffix  = "_supply"
	DroppedSuffix = "_dropped"
	LapsedSuffix  = "_lapsed"
	HearingSuffix = "_hearing"
	passedSuffix  = "_passed"
	LetterSuffix  = "_letter"
)

// describePeriodSource returns the basis of the periods of a shorthand. given are those that the definition has set.
func describePeriodSource(given []Period) procedure.Basis {
	if len(given) == 0 {
		return procedure.Basis{Text: "默认的期限，可以在事项里调整", Tag: rules.Default}
	}
	return procedure.Basis{Text: "本事项设定的期限", Tag: rules.Default}
}

// Expand returns the definition that is checked and run: a copy of d with lines in the place of its shorthands, and
// with the default signatures and bases. It returns d itself if there is nothing to change.
func (d *Definition) Expand() *Definition {
	d = d.withDefaultBases()
	if !d.needsExpanding() {
		return d
	}

	out := d.Clone()
	out.rewriteLists(out.expandHearings)
	out.rewriteLists(bypassObjectionStages)
	out.expandSupplements()
	out.expandLetters()

	for _, l := range out.Lines() {
		if l.IsUnsigned() {
			out.signByDefault(l)
		}
	}

	return out
}

// Clone returns a deep copy of d.
func (d *Definition) Clone() *Definition {
	out := &Definition{PostTitles: d.PostTitles, Children: d.Children}
	if err := json.Unmarshal(MustMarshal(d), out); err != nil {
		panic(err) // it was encoded from the same type
	}
	return out
}

func (d *Definition) needsExpanding() bool {
	declared := d.DeclaresMeanings()
	for _, list := range d.allLists() {
		for i, l := range list {
			if l.hasShorthand() || (declared && (l.IsUnsigned() || needsBypass(list, i))) {
				return true
			}
		}
	}
	return false
}

// LocateInSource returns flaws that were found in d.Expand(), with each added line replaced by the line of d
// that it belongs to.
func (d *Definition) LocateInSource(flaws []Flaw) []Flaw {
	flaws = slices.Clone(flaws)
	for i, f := range flaws {
		if cut := strings.LastIndex(f.Line, "_"); cut > 0 && d.Line(f.Line) == nil {
			flaws[i].Line = f.Line[:cut]
		}
	}
	return flaws
}

// rewriteLists replaces the order and each list nested in it by what rewrite returns for it.
func (d *Definition) rewriteLists(rewrite func([]Line) []Line) {
	var visit func(list []Line) []Line
	visit = func(list []Line) []Line {
		for _, l := range list {
			for i := range l.Side {
				l.Side[i].Do = visit(l.Side[i].Do)
			}
			if l.Each != nil {
				l.Each.Do = visit(l.Each.Do)
			}
			if l.Every != nil {
				l.Every.Do = visit(l.Every.Do)
			}
		}
		return rewrite(list)
	}
	d.Order = visit(d.Order)
}

// expandHearings returns list with a stage after each display that has a Hearing. The stage reads the private fields
// that its post reads at another stage.
func (d *Definition) expandHearings(list []Line) (out []Line) {
	segment := ""
	for _, l := range list {
		out = append(out, l)
		if l.Ask != nil {
			segment = l.Ask.phase()
		}
		if l.Show == nil || l.Show.Hearing == nil {
			continue
		}
		h, name := l.Show.Hearing, l.Name+HearingSuffix
		l.Show.Hearing, l.Show.Objections = nil, name
		out = append(out, Line{Name: name, Ask: h.newStage(l.Name, segment)})
		isSamePost := func(stage string) bool { return d.Stage(stage) != nil && EqualJSON(d.Stage(stage).Who, h.Who) }
		d.addReader(name, func(f Field) bool { return slices.ContainsFunc(f.Only, isSamePost) })
	}
	return out
}

// Unfounded is the code of the answer that lets a case go on because no objection to its display holds.
const Unfounded procedure.Answer = "unfounded"

// newStage returns the stage that investigates the objections to the line called display.
func (h *Hearing) newStage(display, segment string) *Stage {
	again := Answer{
		Answer:  "upheld",
		Label:   "异议成立，重新办理",
		Said:    "异议成立",
		Means:   MeansReturn,
		Opinion: true,
		Then:    h.Then,
	}

	if h.Then == "" {
		again.Label, again.Then = "异议成立，重新公示", display
	}
	answers := []Answer{
		{Answer: Unfounded, Label: "异议不成立，继续办理", Said: "异议不成立", Means: MeansDone, Opinion: true},
		again,
	}

	if h.Refuses != "" {
		answers = append(answers, Answer{
			Answer:  procedure.Object,
			Label:   "异议成立，不予批准",
			Said:    "不予批准",
			Means:   MeansRefusal,
			Opinion: true,
			Danger:  true,
			Then:    h.Refuses,
		})
	}

	return &Stage{
		Title:   "核查异议",
		Does:    "核查并答复每一条异议",
		Segment: segment,
		Who:     h.Who,
		Basis:   describePeriodSource(h.Within),
		Within:  h.periods(),
		Answers: answers,
	}
}

// addReader lets a stage read each private field for which is returns true.
func (d *Definition) addReader(stage string, is func(Field) bool) {
	for i, f := range d.Form {
		if len(f.Only) > 0 && is(f) {
			d.Form[i].Only = slicex.AppendMissing(f.Only, stage)
		}
	}
}

// SkipsIntoObjections reports whether a case that passes over the display list[i] comes to the stage
// for its objections.
func SkipsIntoObjections(list []Line, i int) bool {
	stage := list[i].ObjectionStage()
	return stage != "" && len(list[i].When) > 0 && LineIndex(list, stage) == i+1
}

func needsBypass(list []Line, i int) bool { return SkipsIntoObjections(list, i) && i+2 < len(list) }

// bypassObjectionStages returns list with a jump over each stage for objections whose display can be passed over.
func bypassObjectionStages(list []Line) (out []Line) {
	for i, l := range list {
		out = append(out, l)
		if needsBypass(list, i) {
			out = append(out, Line{Name: l.Name + passedSuffix, Go: list[i+2].Name})
		}
	}
	return out
}

// expandSupplements gives each stage with a Supplement its answer, and appends to the order the stages at which the
// applicant corrects, and the ends at which he gives up or stays silent. Stages whose corrections have the same holder,
// period and answers share one.
func (d *Definition) expandSupplements() {
	var added []Line
	first := "" // the ends are named after the first stage that asks
	for _, l := range d.Lines() {
		if l.Ask == nil || l.Ask.Supplement == nil {
			continue
		}

		first = cmp.Or(first, l.Name)
		supply := d.newSupplyLine(*l, d.findResumption(*l), first)
		isAlike := func(o Line) bool {
			return EqualJSON(o.Ask.Answers, supply.Ask.Answers) && EqualJSON(o.Ask.Within, supply.Ask.Within) &&
				EqualJSON(o.Ask.Who, supply.Ask.Who)
		}
		if slicex.Locate(added, isAlike) == nil {
			added = append(added, supply)
			d.addReader(supply.Name, func(Field) bool { return true }) // it submits the whole form
		}

		ask := Answer{
			Answer:    AskSupplement,
			Label:     l.Ask.Supplement.label(),
			Said:      "请补正",
			Means:     MeansReturn,
			Opinion:   true,
			Told:      d.Public,
			SkipsForm: d.SubmitsForm(*l),
			Then:      slicex.Locate(added, isAlike).Name,
		}

		l.Ask.Supplement, l.Ask.Answers = nil, slices.Insert(l.Ask.Answers, min(1, len(l.Ask.Answers)), ask)
	}

	if first == "" {
		return
	}

	d.Order = slices.Concat(d.Order, added, []Line{
		{Name: first + DroppedSuffix, End: &End{State: procedure.Withdrawn, Text: "申请人不再申请"}},
	})
	if d.Public {
		d.Order = append(d.Order, Line{
			Name: first + LapsedSuffix,
			End:  &End{State: procedure.Withdrawn, Text: "到期没有补正，不再办理；需要的可以重新申请"},
		})
	}
}

// findResumption returns the line at which a case goes on after the correction that the stage asking has asked for. By
// default those who have consented since the last phase or payment are asked again, because they have not seen the
// corrected application. If a line can jump over the first of them, the case goes on at that line.
func (d *Definition) findResumption(asking Line) string {
	if asking.Ask.Supplement.Then != "" {
		return asking.Ask.Supplement.Then
	}

	own := LineIndex(d.Order, asking.Name)
	if outer := d.EnclosingLists(asking.Name); len(outer) > 0 {
		own = LineIndex(d.Order, outer[0].Line.Name)
	}
	if own < 0 { // a draft whose lines have no names yet
		return asking.Name
	}

	first := own
	isPastFirst := func(name string) bool { return name != "" && LineIndex(d.Order[first+1:own+1], name) >= 0 }
	jumpsOver := func(l *Line) bool {
		s := cmp.Or(l.Ask, &Stage{})
		return isPastFirst(l.Go) || isPastFirst(s.Silence) ||
			slices.ContainsFunc(s.Answers, func(a Answer) bool { return isPastFirst(a.Then) })
	}

	isFinal := func(l *Line) bool { return l.Phase != "" || l.Ask.RecordsPayment() }
	for i := own - 1; i >= 0; i-- {
		lines := FlattenLines(d.Order[i : i+1])
		if slices.ContainsFunc(lines, isFinal) {
			break
		}
		if slices.ContainsFunc(lines, AsksConsent) || slices.ContainsFunc(lines, jumpsOver) {
			first = i
		}
	}

	return d.Order[first].Name
}

// newSupplyLine returns the stage at which the applicant corrects what the stage asking has asked for. The case goes on
// at the line then, or stops at an end that is named after the stage first: the applicant gives up, or a resident lets
// the period pass. Once money has been paid it stops at neither, and may go on uncorrected instead.
func (d *Definition) newSupplyLine(asking Line, then, first string) Line {
	submit := Answer{
		Answer:   procedure.Submit,
		Label:    "已补正，重新提交",
		Said:     "已补正",
		Means:    MeansDone,
		Then:     then,
		Resident: phrase.If(d.Public, "提交补正"),
	}

	drop := Answer{
		Answer:    "drop",
		Label:     "不再申请",
		Means:     MeansDone,
		Opinion:   true,
		SkipsForm: true,
		Then:      first + DroppedSuffix,
	}

	var paid []Test
	for _, l := range d.Lines() {
		if !l.Ask.RecordsPayment() || !d.IsLater(asking.Name, l.Name) {
			continue
		}
		paying := slices.DeleteFunc(slices.Clone(l.Ask.Answers), func(a Answer) bool { return !a.Pays })
		codes := slicex.Map(paying, func(a Answer) string { return string(a.Answer) })
		paid = append(paid, Test{Of: l.Name, Is: codes})
		drop.When = append(drop.When, Test{Of: l.Name, Is: codes, Not: true})
	}

	answers := []Answer{submit, drop}
	if len(paid) > 0 {
		paid[0].Or = paid[1:]
		answers = append(answers, Answer{
			Answer:    "lacking",
			Label:     "补不齐，交回处理",
			Said:      "补不齐",
			Means:     MeansDone,
			Opinion:   true,
			SkipsForm: true,
			When:      paid[:1],
			Then:      then,
		})
	}

	s := &Stage{
		Title:    "补正",
		Does:     "补正申请",
		Segment:  asking.Ask.phase(),
		Who:      d.supplementHolder(*asking.Ask),
		Corrects: true,
		Within:   asking.Ask.Supplement.periods(),
		Basis:    describePeriodSource(asking.Ask.Supplement.Within),
		Answers:  answers,
	}

	if d.Public {
		s.Does = "跟进申请人的补正；申请人可以自己补，也可以请工作人员代办"
		s.Silence, s.SilenceWhen = first+LapsedSuffix, drop.When
	}
	return Line{Name: asking.Name + SupplySuffix, Ask: s}
}

// supplementHolder returns who has the task of correcting an application. For a resident that is the post which takes
// applications at his community or street, or else the stage that has asked.
func (d *Definition) supplementHolder(asking Stage) Who {
	switch {
	case len(d.Starts) == 0:
	case !d.Public:
		return Who{At: CaseFiler}
	case d.Starts[0].IsAllStaff():
	case d.Starts[0].Level() == procedure.Community && d.ResidentsLevel() == procedure.Community &&
		len(d.Discreet) == 0:
		return Who{Role: d.Starts[0], At: string(procedure.AtCommunities)}
	case d.Starts[0].Level() == procedure.Street:
		return Who{Role: d.Starts[0], At: string(procedure.AtStreets)}
	}
	return asking.Who
}

// expandLetters puts a document before each end that has a ClosingLetter, and leads all jumps to that end through it.
func (d *Definition) expandLetters() {
	var ends []string
	d.rewriteLists(func(list []Line) (out []Line) {
		for _, l := range list {
			if issue := d.closingIssue(l.End); issue != nil {
				l.End.Letter, ends = nil, append(ends, l.Name)
				out = append(out, Line{Name: l.Name + LetterSuffix, When: l.When, Issue: issue})
			}
			out = append(out, l)
		}
		return out
	})

	redirect := func(to *string) { *to += phrase.If(slices.Contains(ends, *to), LetterSuffix) }
	for _, l := range d.Lines() {
		redirect(&l.Go)
		if l.Ask == nil {
			continue
		}
		redirect(&l.Ask.Silence)
		for i := range l.Ask.Answers {
			redirect(&l.Ask.Answers[i].Then)
		}
	}
}

// closingIssue returns the document of an end with its defaults filled in, or nil if there is no such end
// or it has no letter.
func (d *Definition) closingIssue(end *End) *Issue {
	if end == nil || end.Letter == nil {
		return nil
	}

	title, signed := "办理结果通知书", VariableFor(CaseApprover)
	means := MeansDone
	if end.State == procedure.Completed {
		means = MeansConsent
	}
	matter := d.Name
	if d.Public { // the letter is addressed to 申请人, so only the title says whom it is about
		matter = VariableFor(CaseTitle)
	}
	text := "您于{case.filed}提交的「" + matter + "」（编号 {case.number}），"
	if end.TurnsDown() {
		result := map[procedure.CaseState]string{
			procedure.Rejected: "不予批准",
			procedure.Refused:  "不予受理",
		}[end.State]
		title, signed = result+"告知书", VariableFor(CaseRefuser)
		means = MeansRefusal
		text += "{case.refuser}决定" + result + "。\n理由：{case.reason}" + phrase.If(d.Public, "\n{case.appeal}")
	} else {
		text += "办理结果如下：\n" + procedure.FullStop(end.Text)
	}

	own, to := end.Letter, "申请人"
	if !d.Public && d.Schedule == nil {
		to = VariableFor(CaseFiler)
	}

	return &Issue{
		Title:     cmp.Or(own.Title, title),
		To:        cmp.Or(own.To, to),
		Text:      cmp.Or(own.Text, text),
		Signed:    signed,
		Applicant: d.Public,
		Means:     means,
	}
}
