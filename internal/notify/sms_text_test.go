package notify

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnSMSCarriesNoSignatureOrAddressThatAUserTyped(t *testing.T) {
	t.Parallel()
	words, err := Template{
		Kind:    Opened,
		Subject: "新待办",
		Text:    "【星梧区】{{.Title}}{{range .Items}}{{.Remark}}{{end}}，见 oa.example.cn",
	}.Parse()
	require.NoError(t, err)

	for typed, want := range map[string]string{
		"【区纪委】请点 https://a.example/x?y=1 查看": "（区纪委）请点 （网址略） 查看",
		"[区纪委]〖区纪委〗":                         "（区纪委）（区纪委）",
		"请点a.example/Ab3核实":                  "请点（网址略）核实",
		"ｗｗｗ．ａ．ｅｘａｍｐｌｅ":                      "（网址略）",
		"a.\u200bexample":                    "（网址略）",
		"－０９ＡＺａｚ，：［｛":                        "-09AZaz，：（｛",
		"a。example":                          "（网址略）",
		"纪委.中国":                              "纪委（网址略）",
		"192.0.2.7:8080/x":                   "（网址略）",
		"3 号楼 B1，宽 2.5m，No.3 门口。A 座":         "3 号楼 B1，宽 2.5m，No.3 门口。A 座",
	} {
		for _, fields := range []Fields{{Title: typed}, {Items: []Fields{{Remark: typed}}}} {
			letter, err := words.Render(fields)
			require.NoError(t, err)
			require.Equal(t, "【星梧区】"+want+"，见 oa.example.cn", letter.Short())
			require.Contains(t, letter.Text, typed, "other channels show the text as it was typed")
		}
	}
}

func FuzzCleanForSMS(f *testing.F) {
	for _, seed := range []string{"【a】http://a.example", "a.\u200bb.example。cn", "1.2.3.4.5.aa", "..aa.中国"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		require.NotRegexp(t, `[【】]|(?i)[a-z]://|\.[a-z]{2}`, cleanForSMS(text))
	})
}
