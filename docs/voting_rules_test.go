package docs_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

// votingRuleRow matches a row of the table of voting rules, and captures its id, its quorum and its share.
var votingRuleRow = regexp.MustCompile("(?m)^\\| `(\\S+)` \\| [^|]+ \\| ([^|]+) \\| ([^|]+) \\| [^|]+ \\|$")

// thresholds are the words of that table for one rule.
type thresholds struct{ quorum, share string }

// describeThresholds words the tests of a rule as the table does: "at least 2/3 of the roll, by heads and by area".
func describeThresholds(rule rules.ConsentRule) thresholds {
	var quorums, shares []rules.ConsentTest
	for _, test := range rule.Tests {
		if test.Quorum() {
			quorums = append(quorums, test)
		} else {
			shares = append(shares, test)
		}
	}
	return thresholds{quorum: describeTests(quorums), share: describeTests(shares)}
}

// describeTests words tests that must all be met. It states a share once if the next test has the same.
func describeTests(tests []rules.ConsentTest) string {
	if len(tests) == 0 {
		return "none"
	}

	var parts []string
	previous := ""
	for _, test := range tests {
		part := "by " + string(test.Measure)
		if share := describeShare(test); share != previous {
			part = share + ", " + part
			previous = share
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, " and ")
}

func describeShare(test rules.ConsentTest) string {
	comparison := "at least"
	if test.Ratio.Strict {
		comparison = "more than"
	}

	whole := "the whole roll"
	switch {
	case test.Quorum():
		whole = "the roll"
	case test.Whole == rules.Participants:
		whole = "the participants"
	}
	return fmt.Sprintf("%s %d/%d of %s", comparison, test.Ratio.Num, test.Ratio.Den, whole)
}

func TestEveryVotingRuleIsInTheTableWithItsThresholds(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("features/polls.md")
	require.NoError(t, err)

	documented := map[string]thresholds{}
	for _, row := range votingRuleRow.FindAllStringSubmatch(string(page), -1) {
		documented[row[1]] = thresholds{quorum: row[2], share: row[3]}
	}

	defined := map[string]thresholds{}
	for _, rule := range rules.ConsentRules() {
		defined[rule.ID] = describeThresholds(rule)
	}
	assert.Equal(t, defined, documented)
}
