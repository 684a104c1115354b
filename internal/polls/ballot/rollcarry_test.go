package ballot_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

const carriedHead = "编号,楼栋,用途,建筑面积（平方米）,面积来源,业主姓名,证件号码\n"

// carriedFile has an owner of two homes, and two namesakes whose numbers differ only where they are masked.
const carriedFile = carriedHead +
	"1-101,1,住宅,80.00,登记簿,王建国,990101195001010010\n" +
	"1-102,1,住宅,80.00,登记簿,王建国,990101195001010010\n" +
	"1-103,1,住宅,80.00,登记簿,李秀兰,990101196002020020\n" +
	"1-104,1,住宅,80.00,登记簿,李秀兰,990101197103050020\n"

// readCarried reads a file for the poll with a number, and gives every question its first answer.
func readCarried(t *testing.T, number, file string, current []ballot.Line) []ballot.Line {
	t.Helper()
	o := ballot.Occasion{
		Counting: rules.ByOwner,
		Key:      ballot.Secret{1}.People(number),
		Answers:  map[string]string{},
		Current:  current,
		Add:      current != nil,
	}
	for {
		report, err := ballot.ReadRoll(t.Context(), "a.csv", []byte(file), o, ballot.DefaultLimits())
		require.NoError(t, err)
		answered := len(o.Answers)
		for _, q := range report.Questions {
			o.Answers[q.ID] = q.Choices[0].Value
		}
		if len(o.Answers) == answered {
			require.Zero(t, report.BadRows, report.Summary)
			return report.Lines
		}
	}
}

func carriedRoll(t *testing.T) []ballot.Line {
	t.Helper()
	lines := readCarried(t, "BJ-1", carriedFile, nil)
	ballot.CarryOver(lines, ballot.Secret{1}.People("BJ-2"))
	return lines
}

func countCarried(t *testing.T, lines []ballot.Line) int {
	t.Helper()
	count, err := ballot.CountVoters(lines, rules.RollOptions{Counting: rules.ByOwner, BuyerKey: rules.ExactSet})
	require.NoError(t, err)
	return count.Voters
}

func TestACarriedRollHasTheSameVotersAndNoDigestOfTheEarlierPoll(t *testing.T) {
	t.Parallel()
	earlier, carried := readCarried(t, "BJ-1", carriedFile, nil), carriedRoll(t)
	require.Equal(t, 3, countCarried(t, earlier))
	require.Equal(t, 3, countCarried(t, carried))

	text, err := json.Marshal(carried)
	require.NoError(t, err)
	for _, l := range earlier {
		require.NotContains(t, string(text), l.Owners[0].Person)
	}
}

func TestAHomeThatIsAddedToACarriedRollGivesItsOwnerNoSecondVote(t *testing.T) {
	t.Parallel()
	lines := readCarried(t, "BJ-2", carriedHead+"1-105,1,住宅,80.00,登记簿,王建国,990101195001010010\n", carriedRoll(t))
	require.Len(t, lines, 5)
	require.Equal(t, 3, countCarried(t, lines))
}

func TestTheFileOfACarriedRollIsNoChangeUnlessItCountsOtherPeople(t *testing.T) {
	t.Parallel()
	shown := time.Date(2026, 9, 14, 2, 0, 0, 0, time.UTC)
	store := &kept{lines: carriedRoll(t), versions: []ballot.RollVersion{{Version: 1, Lines: 4, At: shown}}}
	file := readCarried(t, "BJ-2", carriedFile, nil)
	asRead := ballot.Fingerprint(file)

	change, err := ballot.CompareWithDisplayed(t.Context(), store, ballot.Poll{}, shown, file)
	require.NoError(t, err)
	require.True(t, change.IsSmall())
	require.True(t, change.IsEmpty())
	require.Equal(t, asRead, ballot.Fingerprint(file), "the comparison changes no line")

	file[3].Owners = slices.Clone(file[2].Owners)
	change, err = ballot.CompareWithDisplayed(t.Context(), store, ballot.Poll{}, shown, file)
	require.NoError(t, err)
	require.False(t, change.IsSmall(), "the namesakes have become one voter")
}
