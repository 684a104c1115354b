package opsapi

import (
	"context"
	"slices"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

var errDelivered = procedure.Conflictf("remedy.delivered", "本办件暂无待重发的通知，可能已由他人重发。")

// listFailedDeliveries returns the failed deliveries of a case, or a refusal if there are none.
func (s *Service) listFailedDeliveries(ctx context.Context, number string) ([]notify.Delivery, error) {
	all, err := record.ReadAll(func(after string) (record.Page[notify.Delivery], error) {
		return s.Deliveries.CaseDeliveries(ctx, number, after, 200)
	})
	if err != nil {
		return nil, err
	}
	failed := slices.DeleteFunc(all, func(d notify.Delivery) bool { return d.State != notify.Failed })
	if len(failed) == 0 {
		return nil, errDelivered
	}
	return failed, nil
}

// redeliver retries a case's failed deliveries, for example after a wrong address or a gateway outage.
func (s *Service) redeliver(ctx context.Context, number string) error {
	failed, err := s.listFailedDeliveries(ctx, number)
	if err != nil {
		return err
	}

	again := 0
	for _, d := range failed {
		switch err := s.Deliveries.RetryDelivery(ctx, number, d.ID, s.Clock.Engine()); {
		case err == nil:
			again++
		case rest.Refusal(err) == "": // a refusal means that another user has retried it
			return err
		}
	}

	if again == 0 {
		return errDelivered
	}
	return nil
}
