package records

import (
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/table"
)

func TestThePrintedFormOfAnAnswerIsAccepted(t *testing.T) {
	t.Parallel()
	run := installDistrict(t)
	const command = "staff import ~/staff-two-questions.csv "

	said, err := run(command)
	require.ErrorContains(t, err, "有 1 处待确认")
	require.Contains(t, said, "第 1 问（可以不答")
	printed := regexp.MustCompile(`(?s)已调离.*?不列入  (--answer \w+=)none`).FindStringSubmatch(said)
	require.NotNil(t, printed, said)

	said, err = run(command + printed[1] + "none --yes --passwords PASSWORDS")
	require.NoError(t, err)
	require.Contains(t, said, "李秀兰 不列入")
	require.Contains(t, said, "第 2 行 请核对：备注内容为“退休”")
	require.Contains(t, said, "已导入")

	_, err = run(command + printed[1] + "2")
	require.ErrorContains(t, err, "无“2”选项")
}

func TestAPositionThatMayBeMeantForAnOpenQuestionIsNotIgnored(t *testing.T) {
	t.Parallel()
	_, err := installDistrict(t)("staff import ~/staff-retires.csv --answer a1=2")
	require.ErrorContains(t, err, "仅涉及 0 个")
}

func TestTheCommandWarnsBeforeItRemovesMostOfAList(t *testing.T) {
	t.Parallel()
	run := installDistrict(t)
	_, err := run("list import ~/list-unused.csv --yes")
	require.NoError(t, err)

	said, err := run("list import ~/list-relief.csv --yes")
	require.NoError(t, err)
	require.Regexp(t, `(?s)协助清单现有的 2 项，导入后全部移出.*已公布`, said)
}

func TestEachPositionSaysWhatItHasHit(t *testing.T) {
	t.Parallel()
	choices := []table.Choice{{Value: "keep", Label: "照样列入"}, {Value: "new:a b,c", Label: "新设"}}
	answers := answerFlag{byID: map[string]string{}, byPosition: map[string]int{}}
	require.NoError(t, answers.Set("1=1,a1=2,mistyped=a,b"))

	var warnings strings.Builder
	_, err := answers.read(io.Discard, &warnings, func(given map[string]string) (table.Summary, error) {
		return table.Summary{
			Questions: []table.Question{{ID: "asked", Text: "已故的怎么办？", Choices: choices, Answer: given["asked"]}},
			Assumed:   []table.Question{{ID: "assumed", Text: "是什么岗位？", Choices: choices}},
		}, nil
	})
	require.NoError(t, err)

	lines := strings.Split(strings.TrimSpace(warnings.String()), "\n")
	require.Len(t, lines, 3)
	require.Regexp(t, `1=1 .*已故的怎么办.*照样列入.* --answer asked=keep$`, lines[0])
	require.Regexp(t, `a1=2 .*是什么岗位.*新设.* --answer 'assumed=new:a b,c'$`, lines[1])
	require.Regexp(t, `mistyped=a,b.*没有这一问`, lines[2])
}

func TestAMalformedAnswerIsRefused(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"", "keep", "1=keep", "asked="} {
		answers := answerFlag{byID: map[string]string{}, byPosition: map[string]int{}}
		require.Error(t, answers.Set(text), text)
	}
}
