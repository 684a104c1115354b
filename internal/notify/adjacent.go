package notify

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// When one person must approve a case in several roles at the same time, several tasks open together. This file lets
// their notifications share one source, which is the key by which duplicates are dropped, so that the person gets a
// single message.

// openedTogetherWithin is how far apart two tasks may open and still count as opened together.
const openedTogetherWithin = time.Minute

// shareWithFirst sets Message.Shares in m, which announces the new task t. Approval tasks that open together in one
// unit share the source of the first, which is that task's id. A person who holds several can then sign them
// together.
func (s CaseState) shareWithFirst(m Message, t record.Task) Message {
	if !s.asksOnlyConsent(t) {
		return m
	}
	first := slicex.First(s.Tasks, func(other record.Task) bool {
		isBeside := other.Stage != t.Stage && other.Holder.Unit == t.Holder.Unit && other.Subject == t.Subject
		isNew := other.ReadAt == nil && t.OpenedAt.Sub(other.OpenedAt) < openedTogetherWithin
		return isBeside && isNew && s.asksOnlyConsent(other)
	})
	if first.ID != "" {
		m.Shares = first.ID
		m.Source = first.ID + "+" + m.Source // the outbox is read in the order of the sources
	}
	return m
}

// SharedSource returns the source of which a person is told only once.
func (m Message) SharedSource() string { return cmp.Or(m.Shares, m.Source) }

// asksOnlyConsent reports whether t is open, and its holder can end its stage with a consent that needs no input.
func (s CaseState) asksOnlyConsent(t record.Task) bool {
	stage, _ := s.Procedure.Stage(t.Stage)
	decidesAlone := t.Added == "" && (t.Sign == procedure.Single || t.Sign == procedure.Any)
	if t.State != record.TaskOpen || !decidesAlone || stage.EditsForm || stage.MayBeOptional() {
		return false
	}
	return slices.ContainsFunc(stage.Options, func(o procedure.Option) bool {
		needsInput := o.Opinion || o.Attachment || o.To != nil || o.Opens != nil
		return o.IsConsent() && !needsInput
	})
}
