package admission

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/admissions"
	"gongzhi/internal/procedure"
)

// This file reads from a case what its documents (批复, 任务书 and 不予受理通知) state. It needs only events that
// every release has recorded.

// ReadRecord is the admissions.Reader of the procedure.
func ReadRecord(raw json.RawMessage, events []procedure.Event) (admissions.Record, error) {
	var form Form
	if err := json.Unmarshal(raw, &form); err != nil {
		return admissions.Record{}, fmt.Errorf("read the form: %w", err)
	}
	s, err := Fold(events)
	if err != nil {
		return admissions.Record{}, err
	}
	var applied Facts
	if len(s.applied) > 0 {
		if err := json.Unmarshal(s.applied, &applied); err != nil {
			return admissions.Record{}, fmt.Errorf("read the application: %w", err)
		}
	}

	r := admissions.Record{
		Work:       form.paperWork(s.Pinned.Figures),
		Refusal:    s.findAct(events, FormalReview, procedure.Refuse),
		Admission:  s.findAct(events, Decision, procedure.Agree, procedure.AgreeIf),
		Rejection:  s.findAct(events, Decision, procedure.Object),
		Office:     s.findOffice(),
		Applied:    applied.Communities,
		MayReapply: s.Pinned.Figures[Reapplications] > 0 && form.Reapplies == "",
	}
	if r.Admission != nil {
		r.Admission.Opinion = s.Conditions()
		r.Publication = s.findPublication(events)
	}
	if r.Publication != nil {
		r.FirstDay = s.FirstDay(form)
	}
	r.End = s.findEnd(events, r)
	return r, nil
}

// paperWork returns the form's work. figures are those of the case's rule pack.
func (f Form) paperWork(figures map[string]int64) admissions.Work {
	w := admissions.Work{
		Title:       f.Title,
		Legal:       f.Legal,
		Content:     f.Content,
		Communities: f.Communities,
		Start:       f.Start,
		End:         f.End,
		PersonDays:  f.PersonDays,
		Fen:         f.Fen,
		Payer:       f.Payer,
		Training:    f.Training,
		Systems:     f.Systems,
		Exit:        f.Exit,
		Contact:     f.Contact,
		HasReports:  f.Reports != NoReports,
		IsEmergency: f.Urgent,
		Declaration: f.Declaration,
		OrderedBy:   f.OrderedBy,
		OrderedOn:   f.OrderedOn,
	}

	for _, demand := range []burden{
		{on: f.Demands.Plaque, text: "挂牌"},
		{on: f.Demands.Body, text: "设立机构"},
		{on: f.Demands.Ledger, text: "另建台账"},
		{on: f.Demands.System, text: "注册系统"},
		{on: f.Demands.Appraisal, text: "接受考核排名"},
	} {
		if demand.on {
			w.Allowed = append(w.Allowed, demand.text)
		} else {
			w.Forbidden = append(w.Forbidden, demand.text)
		}
	}

	months := max(int(figures[ProgressInterval]), 1)
	hasSeveralPeriods := f.End.IsZero() || !f.End.Before(f.Start.AddMonths(months))
	if w.HasReports && f.Reports != FinalReport && hasSeveralPeriods {
		w.ReportMonths = months
	}
	return w
}

// findAct returns the act with which the case has last left a stage, if it is one of some answers and still stands.
func (s State) findAct(events []procedure.Event, stage procedure.Stage, answers ...procedure.Answer) *admissions.Act {
	exits := slices.DeleteFunc(slices.Clone(s.Exits), func(e procedure.StageExit) bool { return e.Stage != stage.Name })
	if len(exits) == 0 {
		return nil
	}
	exit, earlier := exits[len(exits)-1], exits[:len(exits)-1]
	if !slices.Contains(answers, exit.Answer) || s.hasGoneBack(exit) {
		return nil
	}

	act := &admissions.Act{Seq: exit.Seq, At: exit.At, CorrectedAt: findLastCorrection(events, exit)}
	act.Replaces = stage.Name == Decision.Name && slices.ContainsFunc(earlier, func(e procedure.StageExit) bool {
		return e.Answer != procedure.Return && !s.wasReconsidered(e)
	})
	for _, a := range s.Answers {
		if a.Stage == stage.Name && a.Answer == exit.Answer && !s.isAddedSigner(a.Task) {
			act.At = a.At
			act.Unit = cmp.Or(procedure.OwningUnit(events, a.Task), a.Holder.Unit)
			act.Opinion = a.Note
		}
	}
	return act
}

// approvalStages returns the names of the stages up to the publication, in their order.
func approvalStages() []string {
	return []string{
		Supplement.Name, FormalReview.Name, StreetHearing.Name, CommunityHearing.Name, JointReview.Name,
		Decision.Name, Publication.Name,
	}
}

// wasReconsidered reports whether an added community has objected to a decision, which therefore never had a document.
func (s State) wasReconsidered(decision procedure.StageExit) bool {
	isAdded := false
	for _, e := range s.Entries {
		switch {
		case e.Seq < decision.Seq:
		case slices.Contains(s.added.entries, e.Seq):
			isAdded = true
		default:
			return isAdded && e.Stage == Decision.Name
		}
	}
	return false
}

// hasGoneBack reports whether the case has entered the stage of exit, or an earlier one, after it. The hearing of an
// added community counts only until it ends.
func (s State) hasGoneBack(exit procedure.StageExit) bool {
	order := approvalStages()
	repeated := order[:slices.Index(order, exit.Stage)+1]
	return slices.ContainsFunc(s.Entries, func(e procedure.StageEntry) bool {
		hasHeardAdded := slices.Contains(s.added.entries, e.Seq) && !s.IsUnfinished(e.Stage)
		return e.Seq > exit.Seq && slices.Contains(repeated, e.Stage) && !hasHeardAdded
	})
}

func (s State) isAddedSigner(task string) bool {
	return slices.ContainsFunc(s.Tasks, func(t procedure.OpenedTask) bool { return t.Task == task && t.Added != "" })
}

// findOffice returns the unit that was last given a task of the admission office.
func (s State) findOffice() (unit string) {
	for _, t := range s.Tasks {
		if t.Added == "" && (t.Stage == FormalReview.Name || t.Stage == Publication.Name) {
			unit = cmp.Or(t.Seat, &t.Holder).Unit
		}
	}
	return unit
}

// findPublication returns the publication that stands, unless the work had expired and was therefore not listed.
func (s State) findPublication(events []procedure.Event) *admissions.Act {
	act := s.findAct(events, Publication, procedure.Publish)
	if act == nil {
		return nil
	}
	listings := listChanges(events, "add")
	if len(listings) == 0 || listings[len(listings)-1].Seq < act.Seq {
		return nil
	}
	act.Replaces = len(listings) > 1
	return act
}

// listChanges returns the events that have added the case's item to the district's list, or removed it, as op says.
func listChanges(events []procedure.Event, op string) (found []procedure.Event) {
	for _, e := range events {
		var p procedure.Published
		if e.Type != procedure.ListPublished || json.Unmarshal(e.Data, &p) != nil {
			continue
		}
		if slices.ContainsFunc(p.Changes, func(c procedure.ListChange) bool { return c.Op == op }) {
			found = append(found, e)
		}
	}
	return found
}

// findLastCorrection returns when the form, or an answer that the documents of exit quote, was last corrected after it.
func findLastCorrection(events []procedure.Event, exit procedure.StageExit) (at time.Time) {
	isQuoted := func(o procedure.CorrectedOpinion) bool { return o.Stage == exit.Stage || o.Stage == Decision.Name }
	for _, e := range events {
		made, isCorrection := e.AsCorrected()
		changesDocument := len(made.Fields) > 0 || slices.ContainsFunc(made.Opinions, isQuoted)
		if isCorrection && changesDocument && e.Seq > exit.Seq {
			at = e.At
		}
	}
	return at
}

// findEnd returns the end of the work, or else of the case. The work of an emergency can end while its case stays open
// for the payment: it leaves the list, or the case goes on to the payment although it is not listed.
func (s State) findEnd(events []procedure.Event, r admissions.Record) *admissions.End {
	var end admissions.End
	if r.Publication != nil {
		for _, e := range listChanges(events, "remove") {
			if e.Seq > r.Publication.Seq {
				end.At = cmp.Or(end.At, e.At)
			}
		}
	} else {
		for _, e := range s.Entries {
			if slices.Contains(approvalStages(), e.Stage) {
				end.At = time.Time{}
			} else {
				end.At = cmp.Or(end.At, e.At)
			}
		}
	}

	if s.Closing != nil {
		end.At = cmp.Or(end.At, s.Closing.At)
		end.State = s.Closing.Outcome.State
		end.Cause = s.Closing.Outcome.Cause
	}
	if end.At.IsZero() {
		return nil
	}
	return &end
}
