package api

import (
	"context"
	"slices"

	"gongzhi/features/purchases/contracts"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
)

// reportWarnedPayment tells the street's head if the entry with the request key is a warned payment. If a head has paid it, the
// district's office is told.
func (s *Service) reportWarnedPayment(ctx context.Context, id string, b *contracts.Book, key string) error {
	e := b.Entries[slices.IndexFunc(b.Entries, func(e contracts.Entry) bool { return e.Key == key })]
	payment := b.WarnedPayment(id, e)
	if payment == nil {
		return nil
	}
	told, err := s.contractReviewers(ctx, b, e.Seq)
	if err != nil {
		return err
	}
	told = slices.DeleteFunc(told, func(h procedure.Holder) bool { return h.Role == procedure.StreetOffice })
	return s.Outbox.QueueMessages(ctx, notify.ReportPayment(*payment, "", told))
}
