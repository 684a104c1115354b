package admin

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Reorganisation asks to move a unit below another, or to merge it into another.
type Reorganisation struct {
	Action string `json:"action" enum:"move,merge"`
	To     string `json:"to" minLength:"1" maxLength:"32"`
}

type reorganisationInput struct {
	UnitPath
	Body Reorganisation
}

func (in *reorganisationInput) toRecord(ctx context.Context, preview bool) record.Reorganisation {
	return record.Reorganisation{
		Unit:    in.Code,
		To:      in.Body.To,
		Merge:   in.Body.Action == "merge",
		Area:    access.From(ctx).Area,
		Preview: preview,
	}
}

func (s *Service) previewReorganisation(
	ctx context.Context, in *reorganisationInput,
) (*rest.Reply[record.Reorganised], error) {
	return rest.ReplyOf(s.People.Reorganise(ctx, in.toRecord(ctx, true)))
}

// reorganise moves a unit below another, or merges it into another.
func (s *Service) reorganise(ctx context.Context, in *reorganisationInput) (*rest.Reply[record.Reorganised], error) {
	done, err := s.People.Reorganise(ctx, in.toRecord(ctx, false))
	if err != nil {
		return nil, err
	}
	s.Cases.Reseater().StaffChanged(ctx)
	return rest.Answer(done), nil
}
