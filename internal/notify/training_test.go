package notify

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/training"
)

func TestEveryFormOfATrainingMessageIsMarked(t *testing.T) {
	t.Parallel()
	var texts []string
	sender := TrainingSender{SenderFunc(func(_ context.Context, p Parcel) error {
		texts = append(texts, p.Subject, p.Text, p.Short(), p.Brief().Text())
		return nil
	})}

	parcels := []Parcel{{Kind: Received}, {Kind: Progress}, {Kind: Escalated}, {Reminder: &VoterReminder{}}}
	sender.Send(t.Context(), parcels)

	require.Len(t, texts, 16)
	for _, text := range texts {
		require.Contains(t, text, training.Mark)
	}
}
