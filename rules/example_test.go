package rules_test

import (
	"fmt"

	"gongzhi/rules"
)

// Two people have as many votes for the last seat: they alone are voted on again.
func ExampleElection_Count() {
	pack, err := rules.Load("local.xw.election")
	if err != nil {
		panic(err)
	}
	rule, err := rules.NewElectionRule(pack.Values())
	if err != nil {
		panic(err)
	}
	election := rules.Election{
		Mode:     rules.ResidentReps,
		Voters:   61,
		Rule:     rule,
		Women:    []string{"甲"},
		Contests: []rules.Contest{{Office: rules.Member, Seats: 2, Candidates: []string{"甲", "乙", "丙"}}},
	}
	sheet := rules.CountSheet{
		Issued:   41,
		Returned: 41,
		Offices: []rules.OfficeCount{
			{
				Office: rules.Member,
				Votes:  []rules.Votes{{Name: "甲", For: 35}, {Name: "乙", For: 22}, {Name: "丙", For: 22}},
			},
		},
	}
	result, err := election.Count(sheet)
	if err != nil {
		panic(err)
	}
	fmt.Println(result)

	again := rules.CountSheet{
		Issued:   41,
		Returned: 40,
		Offices: []rules.OfficeCount{
			{Office: rules.Member, Votes: []rules.Votes{{Name: "乙", For: 18}, {Name: "丙", For: 21}}},
		},
	}
	result, err = election.Count(sheet, again)
	if err != nil {
		panic(err)
	}
	fmt.Println(result)
	// Output:
	// 委员应选 2 人：甲当选，其余待重新投票后确定。委员：乙、丙得票相同，须重新投票，得票多的当选。
	// 委员应选 2 人：甲、丙当选。
}

// "Two thirds or more" (以上) includes the limit; "more than two thirds" (超过) does not.
func ExampleRatio() {
	fmt.Println(rules.AtLeast2of3.OK(40, 60), rules.AtLeast2of3.Least(60))
	fmt.Println(rules.MoreThan2of3.OK(40, 60), rules.MoreThan2of3.Least(60))
	// Output:
	// true 40
	// false 41
}

// Every figure of a rule pack names its source, and says whether a district may change it.
func ExampleLoad() {
	pack, err := rules.Load("cn.rcl2025.convention")
	if err != nil {
		panic(err)
	}
	notice, err := pack.Figure("meeting_notice")
	if err != nil {
		panic(err)
	}
	fmt.Println(notice.Value, notice.Unit, "fixed:", notice.Fixed)
	fmt.Println(notice.Source.Article)
	// Output:
	// 10 day fixed: true
	// 城市居民委员会组织法（2025年修订）第二十六条
}

// Article 278 of the Civil Code counts both owners and floor area. Here enough owners agree, but they hold too
// little of the area.
func ExampleJudge() {
	rule, err := rules.FindConsentRule("cc278.special")
	if err != nil {
		panic(err)
	}

	verdict, err := rules.Judge(rule, rules.Totals{
		Counting: rules.ByOwner,
		All:      rules.Weight{Heads: 100, Area: 1_000_000}, // areas are in 0.01 m²
		Yes:      rules.Weight{Heads: 60, Area: 590_000},
		No:       rules.Weight{Heads: 20, Area: 210_000},
	})
	if err != nil {
		panic(err)
	}

	fmt.Println(verdict.Outcome)
	for _, test := range verdict.Tests {
		fmt.Println(test.Measure, test.Left, "of", test.Right, "needs", test.Ratio, test.Met)
	}
	// Output:
	// rejected
	// heads 80 of 100 needs 2/3 以上 true
	// area 800000 of 1000000 needs 2/3 以上 true
	// heads 60 of 80 needs 3/4 以上 true
	// area 590000 of 800000 needs 3/4 以上 false
}
