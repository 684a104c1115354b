package polls_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

func TestVoterIsFoundAsPeopleType(t *testing.T) {
	t.Parallel()
	w := pollstest.NewVoting(t)
	w.Prepare()
	file := []byte(`编号,楼栋,单元,房号,用途,建筑面积（平方米）,面积来源,业主姓名
1-2-602,1,2,602,住宅,80.00,登记簿,赵德明、周玉梅
2-1-602,2,1,602,住宅,80.00,登记簿,钱建国
2-2-602,2,2,602,住宅,80.00,登记簿,孙建国
2-2-1602,2,2,1602,住宅,80.00,登记簿,李秀英
`)
	servertest.Read[ballot.RollVersion](t,
		w.As("director").Roll(pollPath+"/roll", "清册.csv", file, map[string]string{"accept": "true"}))
	w.Freeze()

	for text, want := range map[string]string{
		"2-2-602":    "0003",
		"２－２－６０２":    "0003",
		"2栋2单元602":   "0003",
		"二号楼二单元602室": "0003",
		"2#2-602":    "0003",
		"2 2 602":    "0003",
		"2幢1单元0602":  "0002",
		"1栋602":      "0001 0002", // the 1 may also be a stair
		"602":        "0001 0002 0003 0004",
		"602号":       "0001 0002 0003",
		"3栋2单元602":   "",
		"0602":       "",
		"2栋":         "",
		"栋":          "",
		"0002":       "0002",
		"周玉梅":        "0001",
		"建国":         "0002 0003",
	} {
		r := w.As("director").Do(http.MethodGet, pollPath+"/voters?text="+url.QueryEscape(text), nil)
		var found []string
		for _, v := range servertest.Read[record.Page[polls.VoterView]](t, r).Items {
			found = append(found, v.No)
		}
		require.Equal(t, want, strings.Join(found, " "), text)
	}
}
