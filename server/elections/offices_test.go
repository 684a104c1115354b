package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

func TestAPostIsDueUntilTheWinnerHoldsItAndTheFormerHolderDoesNot(t *testing.T) {
	t.Parallel()
	office := elections.Office{
		Role:    procedure.CommunityDirector,
		Head:    "王芳（00012）",
		Members: []string{"王芳（00012）", "李明"},
	}

	holder := func(name, since string) procedure.Person {
		return procedure.Person{User: name, Name: name, Since: since}
	}

	former, winner := holder("赵强", "2021-01-01"), holder("王芳", "2026-11-23")
	for want, holders := range map[string][]procedure.Person{
		"「社区主任」：王芳（00012）已当选，尚未办理任职；赵强不再担任该职务，尚未免职": {former},
		"「社区主任」：赵强不再担任该职务，尚未免职":                     {former, winner},
		"「社区主任」：李明不再担任该职务，尚未免职":                     {winner, holder("李明", "2021-01-01")},
		"": {winner, holder("孙助", "2026-11-24")},
	} {
		require.Equal(t, want, comparePost(office, holders, calendar.Date{Year: 2026, Month: 11, Day: 23}).Text)
	}

	office.Head = ""
	acting := []procedure.Person{holder("李明", "2021-01-01")}
	require.Empty(t, comparePost(office, acting, calendar.Date{Year: 2026, Month: 11, Day: 23}).Text,
		"the chair's seat is vacant")
}

func TestAPostWithoutAHeadIsOfferedToTheEligibleUnlessAHolderStays(t *testing.T) {
	t.Parallel()
	members, published := []string{"甲", "乙"}, calendar.Date{Year: 2026, Month: 12, Day: 1}
	office := elections.Office{Role: procedure.Witness, Members: members, Eligible: members, Settled: published}
	compare := func(holders ...procedure.Person) DuePost { return comparePost(office, holders, published.AddDays(400)) }
	require.Equal(t, members, compare().Eligible)
	require.Equal(t, members, compare(procedure.Person{Name: "丙", Since: "2021-01-01"}).Eligible)
	require.Empty(t, compare(procedure.Person{Name: "乙", Since: "2021-01-01"}).Text)
	require.Empty(t, compare(procedure.Person{Name: "丙", Since: "2027-06-01"}).Text,
		"a successor in the middle of the term")
}
