package count

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

func TestImplausibleSheetsAreRefusedWithoutAnExplanation(t *testing.T) {
	t.Parallel()
	ballot := Ballot{
		Unreturned: 10,
		Stations:   []elections.Station{{Name: "一站"}, {Name: "流动", Mobile: 100}},
		Election: rules.Election{
			Mode:     rules.AllVoters,
			Voters:   1000,
			Contests: []rules.Contest{{Office: rules.Chair, Seats: 1, Candidates: []string{"甲", "乙"}}},
		},
	}
	type line = [3]int64
	sheet := func(issued, returned, void int64, one, other line) Entry {
		return Entry{
			Count: rules.CountSheet{
				Issued:   issued,
				Returned: returned,
				Offices: []rules.OfficeCount{{
					Office: rules.Chair,
					Void:   void,
					Votes: []rules.Votes{
						{Name: "甲", For: one[0], Against: one[1], Abstain: one[2]},
						{Name: "乙", For: other[0], Against: other[1], Abstain: other[2]},
					},
				}},
			},
		}
	}
	plain := sheet(100, 100, 10, line{60}, line{30})
	came := func(n int64) Entry { e := plain; e.Came = n; return e }
	mistyped := sheet(900, 900, 0, line{600}, line{300})
	mistyped.Came = 30
	signed := plain
	signed.Count.SignedIn = 120
	for name, c := range map[string]struct {
		station string
		entry   Entry
		says    string
	}{
		"only votes for":         {"一站", plain, ""},
		"every mark":             {"一站", sheet(100, 100, 10, line{60, 21, 9}, line{25, 50, 15}), ""},
		"a few against":          {"一站", sheet(100, 100, 10, line{60, 3}, line{28, 5}), ""},
		"as handed out":          {"一站", came(100), ""},
		"a tenth not returned":   {"一站", sheet(100, 90, 0, line{60}, line{30}), ""},
		"a full mobile box":      {"流动", plain, ""},
		"more not returned":      {"一站", sheet(101, 90, 0, line{60}, line{30}), "有 11 张未收回"},
		"more returned":          {"一站", sheet(100, 115, 0, line{85}, line{30}), "比发出的 100 张多 15 张"},
		"unexplained":            {"一站", sheet(900, 900, 0, line{60}, line{30}), "有 810 张既没有"},
		"one unexplained":        {"一站", sheet(100, 100, 9, line{60}, line{30}), "有 1 张既没有"},
		"all zeros":              {"一站", sheet(0, 0, 0, line{}, line{}), "均为 0"},
		"an unused mobile box":   {"流动", sheet(0, 0, 0, line{}, line{}), ""},
		"more than handed out":   {"一站", came(99), "领票登记为 99 人"},
		"a paper register":       {"一站", came(9), ""},
		"a tenth handed out":     {"一站", came(10), "领票登记为 10 人"},
		"a digit too many":       {"一站", mistyped, "领票登记为 30 人"},
		"fewer than handed out":  {"一站", came(101), "领票登记为 101 人"},
		"fewer than signed in":   {"一站", signed, "签到 120 人"},
		"more than a box's list": {"流动", sheet(101, 100, 10, line{60}, line{30}), "发出选票 101 张，公布的"},
		"a void box":             {"流动", sheet(101, 101, 11, line{60}, line{30}), "不予计票"},
		"digits swapped":         {"一站", sheet(100, 100, 10, line{60, 12, 9}, line{25, 50, 15}), "比有效票少 9 票"},
		"columns swapped":        {"一站", sheet(100, 100, 10, line{3, 60}, line{5, 28}), "两栏是否填写颠倒"},
		"rows swapped":           {"一站", sheet(100, 100, 60, line{10}, line{30}), "超过收回选票的一半"},
	} {
		require.NoError(t, ballot.Check(c.station, c.entry.Count), name)
		err := ballot.CheckPlausible(c.station, c.entry)
		if c.says == "" {
			require.NoError(t, err, name)
			continue
		}
		require.ErrorContains(t, err, c.says, name)
		c.entry.Explanation = "已核对"
		require.NoError(t, ballot.CheckPlausible(c.station, c.entry), name)
	}

	ballot.Election = rules.Recall{Mode: rules.AllVoters, Voters: 1000, Members: []string{"甲", "乙"}}.Ballot()
	recall := sheet(100, 100, 0, line{30, 70}, line{20, 60})
	recall.Count.Offices[0].Office = rules.Recalled
	require.ErrorContains(t, ballot.CheckPlausible("一站", recall), "乙的赞成、反对、弃权共 80 票")
	recall.Count.Offices[0].Votes[1].Abstain = 20
	require.NoError(t, ballot.CheckPlausible("一站", recall), "a recall may well fail")
}
