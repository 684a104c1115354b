package cases

import (
	"context"
	"maps"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A meeting may have approved work that has ended before the result is entered. This file lifts the refusal of such a
// result: see Secretariat.Expiry.

// isExpiry reports whether a refusal of an answer to t says nothing but that the work has ended.
func (loaded Loaded) isExpiry(t record.Task, refusal *procedure.Error) bool {
	if refusal == nil || !loaded.isMeetingTask(t) {
		return false
	}

	isOther := func(f procedure.FieldError) bool { return f.Code != loaded.Secretariat.Expiry }
	if len(refusal.Fields) > 0 {
		return !slices.ContainsFunc(refusal.Fields, isOther)
	}
	return refusal.Code == loaded.Secretariat.Expiry
}

// withoutLaterExpiry returns loaded without the blockers of t for work that has ended after the day of the answer.
func (s *Service) withoutLaterExpiry(ctx context.Context, loaded Loaded, t record.Task) (Loaded, error) {
	refusedAnswers := s.Intakes[t.Kind].RefusedAnswers
	if loaded.happened == nil || refusedAnswers == nil || !loaded.isMeetingTask(t) || loaded.blockers[t.ID] == nil {
		return loaded, nil
	}
	refusedThen, err := refusedAnswers(ctx, t.Case, t.Stage, loaded.actTime())
	if err != nil {
		return loaded, err
	}

	kept := maps.Clone(loaded.blockers[t.ID])
	maps.DeleteFunc(kept, func(answer procedure.Answer, b Blocker) bool {
		return loaded.isExpiry(t, b.Why) && refusedThen[answer] == nil
	})
	loaded.blockers = maps.Clone(loaded.blockers)
	loaded.blockers[t.ID] = kept
	return loaded, nil
}
