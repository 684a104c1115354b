package tables

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// corrected returns the file of corrections for a table whose third row has an error value for its subject, with
// subject written there.
func corrected(t *testing.T, i importer, g grid, subject string) file {
	t.Helper()
	got := i.answered(t, g.set(3, i.subject, "#REF!").csv(t))
	require.NoError(t, got.OfferCorrections())
	c := opened(t, got.Corrections)
	return c.set(1, slices.Index(c[1], "#REF!"), subject).xlsx(t)
}

// A roll that is stored without its rejected row and then added to is the roll of the correct file.
func TestAddingToARoll(t *testing.T) {
	t.Parallel()
	for who, counting := range map[string]rules.Counting{
		"owners":     rules.ByOwner,
		"households": rules.ByHousehold,
		"residents":  rules.ByResident,
	} {
		i := importers[who]
		whole := func() grid {
			switch counting {
			case rules.ByOwner: // one owner of two homes
				return i.clean().set(3, i.subject, subjects[0]).set(3, i.document, card(0))
			case rules.ByResident: // two residents of one home
				return i.clean().set(3, i.text, room(0))
			}
			return i.clean()
		}
		read := func(f file, o ballot.Occasion) ballot.Report {
			o.Counting = counting
			r, err := ballot.ReadRoll(t.Context(), f.name, f.content, o, ballot.DefaultLimits())
			require.NoError(t, err)
			require.Empty(t, r.Questions, who)
			return r
		}
		want := read(whole().csv(t), ballot.Occasion{})
		stored := read(whole().set(3, i.subject, "#REF!").csv(t), ballot.Occasion{})
		require.Len(t, stored.Lines, 3, who)
		more := corrected(t, i, whole(), whole()[3][i.subject])
		got := read(more, ballot.Occasion{Current: stored.Lines})
		require.Equal(t, 3, got.Kept, who)
		require.Equal(t, ballot.Fingerprint(want.Lines), ballot.Fingerprint(got.Lines), who)

		again := read(more, ballot.Occasion{Current: got.Lines})
		require.Equal(t, got.Lines, again.Lines, "%s: nothing is added twice", who)
		require.Contains(t, again.Bad[0].Why, "现有清册的", who)

		one := grid{i.heads, i.row(5, "郑五")}.csv(t)
		require.Len(t, read(one, ballot.Occasion{Current: got.Lines, Add: true}).Lines, 5, who)
		require.Len(t, read(one, ballot.Occasion{Current: got.Lines}).Lines, 1, "%s: another file replaces the roll",
			who)
	}
}

// Those who are added to a voters' roll are compared with those who are on it.
func TestAddingVoters(t *testing.T) {
	t.Parallel()
	i := importers["delegates"]
	o := electorate.Occasion{Day: calendar.Date{Year: 2026, Month: 11, Day: 22}, Mode: rules.HouseholdReps}
	read := func(f file) electorate.Report {
		r, err := electorate.Read(t.Context(), f.name, f.content, o)
		require.NoError(t, err)
		return r
	}
	o.Current = read(i.clean().set(3, i.subject, "#REF!").csv(t)).Voters
	got := read(corrected(t, i, i.clean(), subjects[2]))
	require.Equal(t, [2]int{3, 1}, [2]int{got.Kept, len(got.Voters)})

	o.Add = true
	got = read(grid{
		i.heads,
		voter(0, subjects[0]),
		voter(1, "郑五"),
		voter(6, "冯六"),
		voter(7, "褚七"),
	}.set(3, i.text, room(3)+"/402").
		set(4, 0, "第一居民小组").
		csv(t))
	require.Contains(t, got.Left[0].Why, "与现有名单第 00001 号为同一人")
	require.Contains(t, got.Bad[0].Why, "号码相同")
	require.Contains(t, got.Bad[1].Why, "重复")
	require.Len(t, got.Voters, 1)
	require.Equal(t, "1组", got.Voters[0].Group)
}
