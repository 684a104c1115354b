package notify

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/plaintext"
	"gongzhi/internal/record"
)

// This file words the message that tells an applicant the result of their case.

// The words with which a message says that the case is the recipient's: "filed by you" and "filed by your post".
const (
	filedByRecipient = "您发起"
	filedByPost      = "您的岗位发起"
)

// reasonInCase stands for the reason of a refusal where that may not be shown.
const reasonInCase = "理由请打开办件查看。"

// maxReason is how many characters of a refusal's reason a message quotes.
const maxReason = 200

func (m Message) describeFiling(p Person) string {
	if m.isAddressedTo(p) {
		return filedByRecipient
	}
	return filedByPost
}

// isAddressedTo reports whether m names p, who then is neither a deputy nor a successor.
func (m Message) isAddressedTo(p Person) bool { return p.User != "" && p.User == m.To.User }

// IsOwnResult reports whether m tells the applicant the result of his case.
func (m Message) IsOwnResult() bool {
	return m.Kind == Closed || (m.Kind == Decided && m.Subject == filedByPost)
}

// completeClosed adds the result to m, the applicant's message about the end. He does not get it if the case
// has only run out.
func (s CaseState) completeClosed(m Message) (Message, error) {
	m.StateName = cmp.Or(s.Case.EndName, s.Procedure.Ending(m.State))
	if m.Remark == m.StateName {
		m.Remark = ""
	}
	if s.Case.EndCause == procedure.SetAside {
		m.Remark += "。" + procedure.AfterSettingAside
	}
	m.Refusal = cmp.Or(m.Refusal, s.describeRefusal())
	hasRunOut, err := s.hasRunOut()
	if hasRunOut {
		m.Except = append(m.Except, s.Case.Initiator)
	}
	return m, err
}

// hasRunOut reports whether a case of a district-defined procedure was completed merely because time passed after its
// execution was announced.
func (s CaseState) hasRunOut() (bool, error) {
	if s.Case.State != procedure.Completed || s.Procedure.Definition == "" {
		return false, nil
	}

	phases, err := s.Earlier(procedure.CasePhased)
	if err != nil || len(phases) == 0 {
		return false, err
	}

	announced := phases[0].Seq
	for _, kind := range []procedure.EventType{
		procedure.ChildOpened, procedure.CallEnded, procedure.NoticePosted, procedure.LetterIssued,
	} {
		events, err := s.Earlier(kind)
		if err != nil || slices.ContainsFunc(events, func(e procedure.Event) bool { return e.Seq > announced }) {
			return false, err
		}
	}

	return !slices.ContainsFunc(s.Tasks, func(t record.Task) bool {
		stage, _ := s.Procedure.Stage(t.Stage)
		isUnused := stage.MayBeOptional() && (t.State != record.TaskDone || t.Answer == procedure.Abandon)
		return t.Seq > announced && t.Stage != procedure.ConfirmationStage && !isUnused
	}), nil
}

// describeRefusal returns a sentence on the opinion of the answer that has turned the case down, or ""
// if there is none.
func (s CaseState) describeRefusal() string {
	t, _ := s.lastAnswered(func(t record.Task) bool { return t.Stage != procedure.ConfirmationStage })
	isTurnedDown := s.Case.State == procedure.Rejected || s.Case.State == procedure.Refused
	switch {
	case !isTurnedDown || t.Opinion == "" || !chosenOption(t).IsRefusal():
		return ""
	case s.Procedure.Public || s.Procedure.Withheld.HasOpinion(t.Stage, t.Answer):
		return reasonInCase
	}
	return quoteReason(t.Opinion)
}

func quoteReason(opinion string) string {
	return procedure.FullStop("理由：" + plaintext.Truncate(strings.TrimSpace(opinion), maxReason))
}

// withRefusal appends the reason of a refusal to d's text. Opinions do not leave the platform, so only the applicant's
// own in-app message quotes it, and that of a copy, whose reader sees the case.
func (d Delivery) withRefusal() Delivery {
	if d.Message.Refusal == "" {
		return d
	}
	mayRead := d.Message.Kind == Copied || d.Message.isAddressedTo(d.Person)
	if d.Channel != InApp || !mayRead {
		d.Message.Refusal = reasonInCase
	}
	d.Text += d.Message.Refusal
	return d
}
