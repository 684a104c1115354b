package cases

import (
	"context"
	"errors"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/record"
)

var errUnreadable = errors.New("it could not be read before")

// OmitUnreadable returns those of some cases that can be read, and notes the others (damage.Skip). It reads each case
// whole once for each of its versions, so it suits lists that are computed from the whole of few cases.
func (s *Service) OmitUnreadable(ctx context.Context, list []record.Case) (readable []record.Case, _ error) {
	for _, c := range list {
		err := damage.Of(c.Number, errUnreadable)
		if !c.Unreadable {
			err = s.checkOnce(ctx, c)
		}

		if err == nil {
			readable = append(readable, c)
		} else if rest := damage.Skip(ctx, err); rest != nil {
			return nil, rest
		}
	}
	return readable, nil
}

func (s *Service) checkOnce(ctx context.Context, c record.Case) error {
	if _, isKnown := s.readable.GetCase(c); isKnown {
		return nil
	}
	if err := s.Lists.CheckCase(ctx, c.Number); err != nil {
		return err
	}
	s.readable.PutCase(c, struct{}{})
	return nil
}
