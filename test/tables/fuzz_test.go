package tables

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

// FuzzImporters changes the cells of a clean table and answers at random. Every reading ends in a refusal that says why
// or in a report, and no complete identity number is stored.
func FuzzImporters(f *testing.F) {
	f.Add([]byte{}, "")
	f.Add([]byte{0, 9, 2, 9, 1, 1}, "备注|已死亡|同上")
	f.Add([]byte{1, 0, 1, 1, 3, 2, 0, 8}, "一、职责清单||林二（已故）、周三|共有人")
	f.Add([]byte{0, 4, 2, 4, 4, 0}, "金额（万元）|3万|合计")

	f.Fuzz(func(t *testing.T, places []byte, texts string) {
		for who, i := range importers {
			g := i.clean()
			for n, text := range strings.Split(texts, "|") {
				if 2*n+1 < len(places) {
					row, column := int(places[2*n])%len(g), int(places[2*n+1])%12
					g[row] = append(g[row], make([]string, max(0, column+1-len(g[row])))...)
					g[row][column] = text
				}
			}

			upload, answers := g.csv(t), map[string]string{}
			for round := 0; ; round++ {
				require.Less(t, round, 40, "%s: the questions come to an end", who)
				got, err := i.read(upload.name, upload.content, answers)
				if err != nil {
					require.NotNil(t, procedure.AsError(err), "%s: %v", who, err)
					break
				}

				for _, q := range got.Questions {
					if q.Answer == "" {
						answers[q.ID] = q.Choices[(len(texts)+len(answers))%len(q.Choices)].Value
					}
				}

				if spreadsheet.CountUnanswered(got.Questions) > 0 {
					continue
				}
				for n := range subjects {
					require.NotContains(t, strings.Join(got.entries, "\n"), card(n), who)
				}

				for _, b := range got.Bad {
					require.True(t, b.Row > 0 && b.Column != "" && b.Why != "", "%s: %+v", who, b)
				}
				break
			}
		}
	})
}
