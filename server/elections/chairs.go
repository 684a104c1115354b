package elections

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// nameChairs is cases.Extension.NameChairs. A by-election and a recall record no members of their election committee,
// so their clerks' entries name only that body.
func (s *Service) nameChairs(ctx context.Context, kase record.Case) (map[int64]string, error) {
	listChairs := s.Hooks[kase.Kind].Chairs
	if listChairs == nil {
		return nil, nil
	}
	events, err := s.Reader.Events(ctx, kase.Number, 0, 0)
	if err != nil {
		return nil, err
	}
	chairs, err := listChairs(events)
	if err != nil {
		return nil, err
	}

	posts := map[int64]string{}
	for _, e := range events {
		chair := chairs.AtEvent(e.Seq)
		if chair != "" && e.Actor.Post == procedure.ClerkTitleFor(procedure.ElectionCommittee) {
			posts[e.Seq] = procedure.ClerkTitle + "，代选举委员会主任" + chair + "录入"
		}
	}
	return posts, nil
}
