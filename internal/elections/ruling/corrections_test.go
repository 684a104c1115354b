package ruling

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

func TestDecision_IsRedraftedFromItsInputsNotFromItsWords(t *testing.T) {
	t.Parallel()
	f := Facts{Name: "槐荫社区的选举", Received: calendar.Date{Year: 2026, Month: 11, Day: 23}, Scope: elections.Whole}
	decide := func() procedure.Posted {
		all := f.Notices(Street.Annul.Name, procedure.Submit, map[string]int64{AppealFigure: 15})
		return all[len(all)-1]
	}
	published := decide()
	f.Received = f.Received.AddDays(1)
	want := decide()
	require.Contains(t, want.Text, "11月24日")
	require.Contains(t, want.Text, "15 日内")

	reworded := published
	reworded.Text = "别的措辞"
	require.Equal(t, want, f.redraftNotice(reworded))

	published = published.WithFacts(elections.ComplaintDecision{})
	require.Equal(t, want.Text, f.redraftNotice(published).Text, "an earlier release recorded no inputs")
}
