package election

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Nobody may be removed from the list of nominees without a valid reason (a ground). This file checks that, and keeps
// the reasons for the final review by the street (the subdistrict office).

// removalGround is why a person has left the list of nominees, or has lost a seat.
type removalGround int

const (
	removedWithoutGround removalGround = iota
	removedByWithdrawal
	removedByDeath
	removedByVetting
	removedByReturn // the street has sent the list back to have people replaced
	removedByPreselection
	removedWithoutVotes // removed by a pre-selection whose votes were not entered
	removedByDisqualification
	removedByRestoration // the person whom a reserve had replaced stands again
	removedByVoiding
	removedByStriking // off the voters' roll
	removedByCorrection
)

var removalLabels = map[removalGround]string{
	removedWithoutGround:      "从名单中删除，未登记原因",
	removedByWithdrawal:       "本人退出",
	removedByDeath:            "去世",
	removedByVetting:          "资格审查不合格",
	removedByReturn:           "街道退回后更换",
	removedByPreselection:     "预选落选",
	removedByDisqualification: "街道取消资格",
	removedByRestoration:      "原候选人恢复参选，不再递补",
	removedByVoiding:          "当选无效",
	removedByStriking:         elections.StruckGround,
	removedByCorrection:       "登记有误，已更正",
	removedWithoutVotes:       "预选落选，未登记得票",
}

// removal is a person who has left the list, with the ground and the step that has recorded it.
type removal struct {
	Person
	ground removalGround
	step   string // the title of the stage
	on     calendar.Date
}

// noteRemovals updates s.removals from the form of an answer. s.recorded must still be the previous form, and
// s.withdrawn the new list.
func (s *State) noteRemovals(a procedure.TaskAnswer, form Form) {
	s.removals = slices.DeleteFunc(slices.Clone(s.removals), func(r removal) bool {
		switch r.ground {
		case removedByWithdrawal, removedByDeath:
			return !r.isAmong(s.withdrawn)
		case removedByVoiding:
			return !r.isAmong(form.Barred)
		}
		return indexOfPerson(form.People, r.Person) >= 0
	})

	was := s.recorded
	gone := slices.DeleteFunc(slices.Clone(was.People), func(p Person) bool {
		return indexOfPerson(form.People, p) >= 0 && !p.isAmong(except(form.Barred, was.Barred))
	})
	for _, name := range (Form{People: gone}).notStanding(except(form.namedRemovals(), was.namedRemovals())) {
		gone = append(gone, Person{Name: name}) // a reserve or a write-in
	}

	for _, p := range gone {
		s.removals = append(s.removals, removal{
			Person: p,
			ground: s.findGround(a.Stage, form, p),
			step:   a.Title,
			on:     calendar.DateOf(a.At),
		})
	}
}

// namedRemovals returns the people whom the form itself records as withdrawn, dead, disqualified or void.
func (f Form) namedRemovals() []string {
	return union(f.Withdrawn, slices.Concat(f.Disqualified, f.Barred)...)
}

// findGround returns why an answer to stage, which brings form, has removed p.
func (s *State) findGround(stage string, form Form, p Person) removalGround {
	switch {
	case p.isAmong(form.Died):
		return removedByDeath
	case p.isAmong(form.Withdrawn):
		return removedByWithdrawal
	case p.isAmong(form.Disqualified):
		return removedByDisqualification
	case p.isAmong(form.Barred):
		return removedByVoiding
	case stage == Vetting.Name, stage == Revetting.Name:
		return removedByVetting
	case stage == Preselection.Name && len(form.PreVotes) == 0:
		return removedWithoutVotes
	case stage == Preselection.Name:
		return removedByPreselection
	case s.sentBack && s.isFoundEligible(p):
		return removedWithoutGround
	case s.sentBack:
		return removedByReturn
	case canRestoreAt(stage) && indexOfPerson(s.vetted, p) >= 0, stage == Disqualify.Name:
		return removedByRestoration
	case !form.Has(DroppedWithoutGround) && indexOfPerson(s.vetted, p) >= 0 &&
		!s.recorded.needsPreselection(s.Pinned.Figures):
		// The person must have been struck off the roll, because checkNobodyDropped allows no other cause. The current
		// roll cannot confirm it, since the person may have been restored since.
		return removedByStriking
	}
	return removedWithoutGround
}

// isFoundEligible reports whether the street has found a nominee eligible, even if it has sent the list back.
func (s *State) isFoundEligible(p Person) bool {
	return indexOfPerson(s.vetted, p) >= 0 || indexOfPerson(s.foundFit, p) >= 0
}

// checkNobodyDropped blocks a list that lacks a vetted person without a ground. A nominee who is not vetted yet may
// have been entered by mistake, so that only raises a doubt for the street.
func (ch *checker) checkNobodyDropped(ctx context.Context, r Records, h *history) error {
	isUnpublished := ch.stage == Nomination.Name || (ch.stage == Renomination.Name && h.nominating == Final.Name)
	isReturned := h.sentBack && isUnpublished // the street has asked to have people replaced
	crowded := ch.form.withPeople(h.standing).preselectionContests(ch.figures)

	dropped := slices.DeleteFunc(slices.Clone(h.standing), func(p Person) bool {
		isPreselected := !isUnpublished &&
			slices.ContainsFunc(crowded, func(c rules.Contest) bool { return c.Office == p.Office })
		return isPreselected || indexOfPerson(ch.form.People, p) >= 0 || p.isAmong(ch.form.Withdrawn)
	})

	struck, err := ch.form.findStruckPeople(ctx, r, ch.number, dropped)
	for _, p := range dropped {
		isVetted := h.isFoundEligible(p)
		switch {
		case indexOfPerson(struck, p) >= 0, isReturned && !isVetted:
		case isReturned:
			ch.reportDropped(
				"%s此前已通过资格审查，请保留在名单中。该人员退出或去世的，请予勾选；不具备资格的，由街道在审查时认定",
				p.Name)
		case !isVetted:
			ch.Doubt("election.dropped", "people",
				"已登记的被提名人%s已从名单中删除，但未登记原因。该人员退出或去世的，请予勾选；登记有误的，请在意见中写明",
				p.Name)
		default:
			ch.Block("election.withdrawn", "people",
				"%s已通过资格审查，请保留在名单中。该人员退出或去世的，请予勾选；不具备资格的，由街道办理「%s」；姓名有误的，请点击「更正」",
				p.Name, Disqualify.Title)
		}
	}

	return err
}

func (f Form) withPeople(people []Person) Form {
	f.People = people
	return f
}

// findStruckPeople returns those of people who cannot stand because they were struck off the roll of all voters.
func (f Form) findStruckPeople(
	ctx context.Context, rolls elections.Electorates, number string, people []Person,
) ([]Person, error) {
	if f.Mode != rules.AllVoters || len(people) == 0 {
		return nil, nil
	}
	names := slicex.Map(people, Person.typedName)
	listed, err := rolls.Namesakes(ctx, number, names)
	if err != nil {
		return nil, err
	}
	struck, err := rolls.StruckOff(ctx, number, names)
	roll, struckOff := elections.IndexRoll(listed), elections.IndexRoll(struck)
	return slices.DeleteFunc(slices.Clone(people), func(p Person) bool {
		return len(roll.Find(p.typedName(), p.No)) > 0 || len(struckOff.Find(p.typedName(), p.No)) == 0
	}), err
}

// recordLeaversInNomination checks and stores which nominees have withdrawn or died before the vetting.
func (ch *checker) recordLeaversInNomination(h *history) {
	ch.checkNames("withdrawn", "退出或去世的被提名人", ch.form.Withdrawn, 0, 60)
	if unknown := (Form{People: h.standing}).notStanding(except(ch.form.Withdrawn, h.withdrawn)); len(unknown) > 0 {
		ch.Block("election.withdrawn", "withdrawn", "%.30s尚未登记为被提名人。不接受提名的，无需登记", unknown[0])
	}
	ch.setLeavers(except(ch.form.Withdrawn, ch.form.Died))
}

// droppedNomineeRows returns the rows of the final list's notice that say which vetted nominees are missing from it,
// and why. The pre-selection has a notice of its own.
func (f Form) droppedNomineeRows(s State) blocks.Body {
	vetted := func(names []string) []string { return except(names, Form{People: s.vetted}.notStanding(names)) }
	var struck []string
	if before := s.formBefore(Final); !before.needsPreselection(s.Pinned.Figures) {
		struck = except(f.notStanding(slicex.Map(before.People, func(p Person) string { return p.Name })),
			f.namedRemovals())
	}
	return blocks.Join(
		blocks.NamesRow("退出", vetted(except(f.Withdrawn, f.Died))),
		blocks.NamesRow("去世", vetted(f.Died)),
		blocks.NamesRow("取消资格", f.Disqualified),
		blocks.NamesRow("已从选民名单上除名", struck))
}

// formBefore returns the form as it was before the last answer to a stage; zero if no answer had changed it yet.
func (s State) formBefore(stage procedure.Stage) Form {
	a, _ := s.LastAnswer(stage.Name)
	f := readForm(a.Previous)
	f.Normalize()
	return f
}

// listCorrectedAway returns the nominees whom corrections have deleted. The restated events no longer have them, so it
// reads the stored ones.
func listCorrectedAway(events []procedure.Event) (all []removal) {
	for _, e := range events {
		if e.Type != procedure.CaseCorrected {
			continue
		}
		before, after := readForm(procedure.FormBefore(events, e.Seq)).People, readForm(e.Fields).People
		for _, p := range before {
			if len(after) < len(before) && indexOfPerson(after, p) < 0 {
				all = append(all, removal{
					Person: p,
					ground: removedByCorrection,
					step:   "更正",
					on:     calendar.DateOf(e.At),
				})
			}
		}
	}
	return all
}

// listRemovals returns everybody who has left the list or lost a seat, by an answer or by a correction.
func (s State) listRemovals(f Form, events []procedure.Event) []removal {
	return slices.Concat(s.removals, slices.DeleteFunc(listCorrectedAway(events), func(r removal) bool {
		return indexOfPerson(f.People, r.Person) >= 0
	}))
}

func (r removal) forPapers() elections.Removal {
	return elections.Removal{
		Person:      r.forDocuments(),
		Ground:      removalLabels[r.ground],
		Unexplained: r.ground == removedWithoutGround,
		On:          r.on,
	}
}

// addRemovals adds to b a table of everybody who has left the list or lost a seat, and a warning for each who left
// without a ground.
func (i Shared) addRemovals(ctx context.Context, b *hook.Brief, in hook.Briefing, f Form, s State) error {
	all := s.listRemovals(f, in.Events)
	struck, err := f.findStruckPeople(ctx, i, in.Number, slicex.Map(all, func(r removal) Person { return r.Person }))
	table := hook.BriefTable{
		Title: fmt.Sprintf("提名后退出名单或丧失当选资格 %d 人次", len(all)),
		Columns: []hook.BriefColumn{
			{Title: "职务"},
			{Title: "姓名", Main: true},
			{Title: "原因"},
			{Title: "环节"},
			{Title: "日期"},
		},
	}

	for _, r := range all {
		if r.ground == removedWithoutGround && indexOfPerson(struck, r.Person) >= 0 {
			r.ground = removedByStriking
		}
		switch r.ground {
		case removedWithoutGround:
			b.Findings.Warn("election.dropped", "", "%s在「%s」时从名单中删除，未登记原因。请向选举委员会核实。",
				r.Name, r.step)
		case removedWithoutVotes:
			b.Findings.Warn("election.dropped", "", "%s登记为预选落选，而预选未登记得票。请核对预选的计票单。",
				r.Name)
		}
		table.AddRow(r.Office.Label(), r.Name, removalLabels[r.ground], r.step, r.on.Long())
	}

	b.AddTable(table)
	if len(all) == 0 {
		b.Findings.Fine("election.dropped", "", "无人退出名单")
	}
	return err
}
