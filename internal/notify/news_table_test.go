package notify_test

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

var update = flag.Bool("update", false, "write testdata/news.txt anew")

const newsTableHead = `# Who is told of an answer, for every built-in procedure and template. An answer that is not listed is no news.
# update:   the applicant gets 办件进展, if this is the first review that the case passes.
# decided:  the applicant, his head, the objectors and the streets get 已有结果.
# objects:  who gave the answer is an objector.
# Once a case is in execution, update and decided do not apply: only the result of a complaint (反映加码) is told.
# After a deliberate change: go test ./internal/notify -run TestNewsOfEveryAnswer -update
`

// describeNews returns what follows for the messages from one answer to a stage.
func describeNews(t *testing.T, p procedure.Procedure, stage procedure.Stage, a procedure.Answer) (effects []string) {
	s := newStory(t, p)
	s.Case.InitiatorRole = procedure.CommunityDirector // a resident would be told nothing
	s.answer(stage, "holder", 1, a)
	list, err := s.News(procedure.NewEvent(procedure.StageLeft, s.now, procedure.SystemEngine, "",
		procedure.Left{Stage: stage.Name, Round: 1, Answer: a}))
	require.NoError(t, err)
	if len(list) > 0 {
		effects = append(effects, string(list[0].Kind))
	}

	s.Case.State = procedure.Completed
	list, err = s.News(procedure.NewEvent(procedure.CaseClosed, s.now, procedure.SystemEngine, "", procedure.Closed{}))
	require.NoError(t, err)
	if slices.ContainsFunc(list, func(m notify.Message) bool { return m.Kind == notify.Decided && m.Subject != "" }) {
		effects = append(effects, "objects")
	}

	return effects
}

// Who is told is derived from the options of a stage. The table makes a change of an option that changes the
// messages visible.
func TestNewsOfEveryAnswer(t *testing.T) {
	t.Parallel()
	all := catalog.All()
	for _, name := range library.Templates() {
		published, err := flow.Publish(library.Template(name).Text(), "XW", procedure.Kind("template-"+name), 1)
		require.NoError(t, err)
		all = append(all, published.Procedure)
	}

	var table strings.Builder
	table.WriteString(newsTableHead)
	for _, p := range all {
		fmt.Fprintf(&table, "\n%s %s\n", p.Kind, p.Name)
		for _, stage := range p.Stages {
			for _, o := range stage.Options {
				for _, effect := range describeNews(t, p, stage, o.Answer) {
					fmt.Fprintf(&table, "  %-8s %s：%s\n", effect, stage.Title, o.Label)
				}
			}
		}
	}

	const path = "testdata/news.txt"
	if *update {
		require.NoError(t, os.WriteFile(path, []byte(table.String()), 0o644))
	}
	want, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, string(want), table.String())
}
