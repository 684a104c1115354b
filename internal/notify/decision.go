package notify

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file decides when people are told that a case is accepted or decided. A review is a stage that can turn the
// case down. A case is accepted when it passes its first review. It is decided when it passes the last one, goes into
// execution or closes, whichever comes first. testdata/news.txt shows what that means for each stage of the built-in
// procedures and templates.

// decisionSource returns the Message.Source shared by all messages about a case's decision, so that each recipient
// gets only the first.
func decisionSource(number string) string { return number + ".decision" }

// isReview reports whether a stage with these answers can turn the case down.
func isReview(options []procedure.Option) bool {
	return slices.ContainsFunc(options, func(o procedure.Option) bool {
		return o.Effect == procedure.Stop && o.Answer != procedure.Abandon
	})
}

func chosenOption(t record.Task) procedure.Option {
	o, _ := procedure.Stage{Options: t.Options}.Option(t.Answer)
	return o
}

// passesReview reports whether t is a review whose answer moves the case forward. The result is false for an answer
// that is marked Danger, Revises or Joins, asks for a supplement, or leads back to this or an earlier stage, directly
// or through a correction (补正).
func (s CaseState) passesReview(t record.Task) bool {
	o := chosenOption(t)
	if !isReview(t.Options) || o.Effect != procedure.Forward || o.Danger || o.Answer == procedure.Supplement ||
		o.Revises || o.Joins {
		return false
	}
	if s.belongsToReturn(t) {
		return false
	}

	isEarlier := func(name string) bool {
		place := s.stageIndex(name)
		return place >= 0 && place <= s.stageIndex(t.Stage)
	}
	returns := func(o procedure.Option) bool { return slices.ContainsFunc(o.Then, isEarlier) }
	return !returns(o) && !slices.ContainsFunc(o.Then, func(name string) bool {
		next, _ := s.Procedure.Stage(name)
		return next.EditsForm && slices.ContainsFunc(next.Options, returns)
	})
}

// belongsToReturn reports whether the answer to t, a task of a definition, asks for a correction (补正) or submits one.
func (s CaseState) belongsToReturn(t record.Task) bool {
	stage, _ := s.Procedure.Stage(t.Stage)
	declared, _ := stage.Option(t.Answer)
	corrects := s.Procedure.Definition != "" && slices.Contains(stage.Writes, procedure.Application) &&
		!declared.IsConsent()
	return declared.Returns || corrects
}

// endsCase reports whether nothing but the end of the case follows the answer to t.
func (s CaseState) endsCase(t record.Task) bool {
	if chosenOption(t).Last {
		return true
	}
	if s.Procedure.Definition == "" {
		return false
	}
	steps := s.Procedure.Graph.Following(t.Stage, t.Answer)
	return len(steps) == 1 && steps[0].Kind == procedure.StepEnd
}

func (s CaseState) stageIndex(stage string) int {
	return slices.IndexFunc(s.Procedure.Stages, func(other procedure.Stage) bool { return other.Name == stage })
}

// inRound reports whether t belongs to the given round of a stage, and is not a task that somebody added to it.
func inRound(t record.Task, stage string, round int) bool {
	return t.Stage == stage && t.Round == round && t.Added == ""
}

// passedBefore reports whether the case has passed the review at this stage in a round before the given one.
func (s CaseState) passedBefore(stage string, round int) bool {
	for earlier := 1; earlier < round; earlier++ {
		last, found := s.lastAnswered(func(t record.Task) bool { return inRound(t, stage, earlier) })
		if found && s.passesReview(last) {
			return true
		}
	}
	return false
}

// leadsToReview reports whether a review or a vote may still follow an answer, or runs beside it.
func (s CaseState) leadsToReview(answered record.Task) bool {
	openReview := func(t record.Task) bool { return t.Unfinished() && isReview(t.Options) }
	if s.Procedure.Voters != "" || slices.ContainsFunc(s.Tasks, openReview) {
		return true
	}

	names := slices.Clone(chosenOption(answered).Then)
	// An answer names no stage beyond a notice, a wait or a linked case.
	for _, later := range s.Procedure.Stages[s.stageIndex(answered.Stage)+1:] {
		if s.Procedure.Definition != "" || s.followsAnAnswer(later.Name) {
			names = record.AppendOnce(names, later.Name)
		}
	}

	for i := 0; i < len(names); i++ {
		stage, _ := s.Procedure.Stage(names[i])
		if isReview(stage.Options) {
			return true
		}
		for _, next := range stage.Options {
			names = record.AppendOnce(names, next.Then...)
		}
	}

	return false
}

// followsAnAnswer reports whether any answer in the procedure names the stage as its next. Stages that only a
// complaint opens have none.
func (s CaseState) followsAnAnswer(name string) bool {
	leads := func(o procedure.Option) bool { return slices.Contains(o.Then, name) }
	return slices.ContainsFunc(s.Procedure.Stages, func(stage procedure.Stage) bool {
		return slices.ContainsFunc(stage.Options, leads)
	})
}

// reportStage returns the messages for a stage that has ended: to the applicant when a built-in procedure
// passes its first review, and also to the followers when it passes the last. During execution it reports the
// result of an inquiry.
func (s CaseState) reportStage(e procedure.Event) ([]Message, error) {
	var p procedure.Left
	if err := json.Unmarshal(e.Data, &p); err != nil {
		return nil, err
	}

	t, found := s.lastAnswered(func(t record.Task) bool { return inRound(t, p.Stage, p.Round) && t.Answer == p.Answer })
	if !found || !isReview(t.Options) {
		return nil, nil
	}
	m := newMessage(e, s.Case)
	m.Kind, m.Except = Decided, []string{t.ActorUser}
	m.TaskTitle = t.Title
	word := chosenOption(t).Word()
	m.Remark = word + "（" + t.Title + "）"
	if t.Opinion != "" {
		m.Remark += "。条件和理由见办件"
	}

	if s.Case.State == procedure.Executing {
		return s.reportInquiry(m, p.Round, chosenOption(t))
	}
	if !s.passesReview(t) || s.endsCase(t) { // the case closes, and that is reported
		return nil, nil
	}

	if !s.leadsToReview(t) {
		if !s.passedBefore(p.Stage, p.Round) { // a review that is repeated may have another result
			m.Source = decisionSource(e.Case)
		}
		return s.toApplicantAndFollowers(m), nil
	}

	// its later reviews may be skipped or signed together, so the result can follow at once
	if s.Procedure.Definition != "" {
		return nil, nil
	}
	if slices.ContainsFunc(s.Tasks, func(earlier record.Task) bool {
		return earlier.Stage != t.Stage && s.passesReview(earlier)
	}) {
		return nil, nil
	}

	m.Kind = Update
	m.Remark = "已通过「" + t.Title + "」（" + word + "）。办理结果将另行通知"
	return toApplicant(m, s.Case), nil
}

// reportComplaint tells the applicant and his head that a community has complained of excess demands (反映加码). It
// does not say which.
func (s CaseState) reportComplaint(e procedure.Event) []Message {
	m := newMessage(e, s.Case)
	m.Kind, m.Remark = Update, "有社区反映存在加码情况，正在核查。请勿向社区提出准入内容以外的要求"
	return append(toApplicant(m, s.Case), s.toDepartmentHead(m)...)
}

// reportInquiry returns m, the result of a review during execution, addressed to the post that made the complaint of
// that round, and to those who were told of the complaint. Round n examines the nth complaint. The result is nil if
// there is no such complaint.
func (s CaseState) reportInquiry(m Message, round int, chosen procedure.Option) ([]Message, error) {
	complaints, err := s.Earlier(procedure.CaseComplained)
	if err != nil || round < 1 || round > len(complaints) {
		return nil, err
	}
	var list []Message
	if chosen.Effect != procedure.Stop { // otherwise they hear of the end
		list = append(toApplicant(m, s.Case), s.toDepartmentHead(m)...)
	}
	by := complaints[round-1].Actor
	m.To = procedure.Holder{Unit: by.Unit, Role: by.Role}
	m.Subject = "您曾反映加码"
	return append(list, m), nil
}

// reportExecution returns the messages that tell the applicant and the followers that the case goes into execution; nil
// for other phases.
func (s CaseState) reportExecution(e procedure.Event) ([]Message, error) {
	var p procedure.Phased
	if err := json.Unmarshal(e.Data, &p); err != nil || p.State != procedure.Executing {
		return nil, err
	}
	m := newMessage(e, s.Case)
	m.Source = decisionSource(e.Case)
	m.Kind, m.Except = Decided, s.lastActors(e)
	m.Remark = strings.TrimSuffix(p.Text, "。")
	return s.toApplicantAndFollowers(m), nil
}

// toApplicantAndFollowers returns copies of a message about the decision, addressed to the applicant
// and by toFollowers.
func (s CaseState) toApplicantAndFollowers(m Message) []Message {
	own := m
	own.Subject = filedByPost
	return append(toApplicant(own, s.Case), s.toFollowers(m)...)
}

// toFollowers returns a copy of m for the others who hear of a decision: the objectors, the streets and the applicant's
// head. The copies share their source, so a post that is among them twice gets the first.
func (s CaseState) toFollowers(m Message) []Message {
	return slices.Concat(s.toObjectors(m), addressTo(m, s.listStreets()), s.toDepartmentHead(m))
}

func (s CaseState) toDepartmentHead(m Message) []Message {
	m.Subject = "本部门申请"
	return addressTo(m, s.findDepartmentHead())
}

func addressTo(m Message, holders []procedure.Holder) []Message {
	return slicex.Map(holders, func(to procedure.Holder) Message {
		m.To = to
		return m
	})
}

// listStreets returns the streets that were asked for their opinion, or the one in which a vote is held.
func (s CaseState) listStreets() (streets []procedure.Holder) {
	if s.Street.Unit != "" {
		return []procedure.Holder{s.Street}
	}
	for _, t := range s.Tasks {
		if post := t.Post(); t.Sign == procedure.Collect && t.Added == "" && post.Role.Level() == procedure.Street {
			streets = append(streets, post)
		}
	}
	return streets
}

// findDepartmentHead returns the head of the department whose clerk has filed the case, unless it is the
// clerk's own matter.
func (s CaseState) findDepartmentHead() []procedure.Holder {
	if filingPostOf(s.Case) != procedure.DepartmentClerk {
		return nil
	}
	return []procedure.Holder{{Unit: s.Case.Unit, UnitName: s.Case.UnitName, Role: procedure.DepartmentHead}}
}

// toObjectors returns a copy of m for each holder and stage where the holder's last answer was an opinion that objected
// or set conditions.
func (s CaseState) toObjectors(m Message) []Message {
	type opinion struct {
		stage  string
		holder procedure.Holder
	}

	var list []Message
	seen := map[opinion]bool{}
	for _, t := range slices.Backward(s.Tasks) {
		key := opinion{t.Stage, t.Post()}
		if t.State != record.TaskDone || seen[key] {
			continue
		}
		seen[key] = true
		if (t.Answer == procedure.Object || t.Answer == procedure.AgreeIf) && isOpinion(t) {
			m.To = t.Holder
			m.Subject = "您在「" + t.Title + "」提出过意见"
			list = append(list, m)
		}
	}

	return list
}

// isOpinion reports whether t decides nothing alone: it was added, is signed jointly, or all answers but returns lead
// to the same stages.
func isOpinion(t record.Task) bool {
	if (t.Sign != procedure.Single && t.Sign != procedure.Any) || t.Added != "" {
		return true
	}
	next := chosenOption(t).Then
	differs := func(o procedure.Option) bool { return o.Effect != procedure.Back && !slices.Equal(o.Then, next) }
	return len(next) > 0 && !slices.ContainsFunc(t.Options, differs)
}
