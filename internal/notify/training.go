package notify

import (
	"cmp"
	"context"

	"gongzhi/internal/slicex"
	"gongzhi/internal/training"
)

// TrainingSender is the Sender of a demonstration or a training district. It marks every message.
type TrainingSender struct{ Sender }

// Send implements Sender.
func (s TrainingSender) Send(ctx context.Context, parcels []Parcel) []error {
	return s.Sender.Send(ctx, slicex.Map(parcels, func(p Parcel) Parcel {
		p.Letter = Letter{
			Subject: training.Mark + p.Subject,
			Text:    training.Mark + p.Text,
			SMSText: training.Mark + cmp.Or(p.SMSText, p.Text),
		}
		p.mark = training.Mark
		return p
	}))
}
