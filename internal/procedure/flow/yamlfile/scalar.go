package yamlfile

import (
	"encoding"
	"math/big"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file reads the single values of a definition's YAML file: booleans, numbers and texts. It accepts what Chinese
// office staff type, such as 是 for true or an amount in 万元 (ten thousand yuan).

var textUnmarshaler = reflect.TypeFor[encoding.TextUnmarshaler]()

func (r *fileReader) readScalar(n *yaml.Node, t reflect.Type, at valueSlot) (any, error) {
	switch zero := reflect.Zero(t); {
	case n.Kind != yaml.ScalarNode && t.Kind() == reflect.String:
		return nil, lineError(n.Line, "%s 须为一段文本；以 { 或 [ 开头或含半角冒号的文本，请加半角引号", at.key)
	case n.Kind != yaml.ScalarNode:
		return nil, lineError(n.Line, "%s 仅可填写一个值", at.key)
	case t.Kind() == reflect.Interface:
		return r.readConstant(n, at)
	case t.Kind() == reflect.Bool:
		if is, known := truthWords[foldText(n.Value)]; known {
			return is, nil
		}
		return nil, r.errorAt(n, "%s 须为 true（是）或 false（否），不得为 %.20q", at.key, n.Value)
	case zero.CanInt() || zero.CanUint():
		return r.readInteger(n, at)
	}

	text, err := r.readText(n, at)
	if err != nil {
		return nil, err
	}
	parser, ok := reflect.New(t).Interface().(encoding.TextUnmarshaler)
	if ok && parser.UnmarshalText([]byte(text)) != nil {
		return nil, lineError(n.Line, "%s 不得为 %.20q", at.key, text)
	}

	return r.readEnum(n, text, t, at)
}

var truthWords = map[string]bool{
	"true":  true,
	"yes":   true,
	"on":    true,
	"是":     true,
	"false": false,
	"no":    false,
	"off":   false,
	"否":     false,
}

var (
	numberPattern = regexp.MustCompile(
		`^([-+]?(?:\d{1,3}(?:,\d{3})+|\d[\d_]{0,24})(?:\.\d{0,9})?(?:e[-+]?\d{1,2})?)\s*(万?元?)$`,
	)
	numberSign   = regexp.MustCompile(`^#\d`)
	embeddedKey  = regexp.MustCompile(`[，、；\s]([a-z_]+)\s*[:：]`)
	openVariable = regexp.MustCompile(`[{｛]([a-z][a-z0-9_]*)[^{}｛｝]*(?:[{｛]|$)`)
	wideVariable = regexp.MustCompile(`｛[^{}｛｝]*[}｝]|\{[^{}｛｝]*｝`)
)

// maxInteger is the largest integer that a browser holds exactly.
const maxInteger = 1<<53 - 1

// readInteger reads an integer, also in full-width digits or as 1,000 or 1e3, and enforces the minimum and maximum
// tags. It refuses fractions and amounts in yuan, because the format counts fen. A 0x, 0o or 0b literal is returned
// without these checks.
func (r *fileReader) readInteger(n *yaml.Node, at valueSlot) (any, error) {
	text := foldText(n.Value)
	if based, err := strconv.ParseInt(text, 0, 54); err == nil && strings.ContainsAny(text, "xob") {
		return based, nil
	}

	parts, number := numberPattern.FindStringSubmatch(strings.TrimPrefix(text, "¥")), new(big.Rat)
	if parts == nil {
		return nil, r.errorAt(n, "%s 须为以阿拉伯数字表示的整数，不得为 %.20q", at.key, n.Value)
	}
	number.SetString(strings.NewReplacer(",", "", "_", "").Replace(parts[1])) // the pattern admits only numbers
	if strings.HasPrefix(parts[2], "万") {
		number.Mul(number, big.NewRat(10_000, 1))
	}

	yuan := parts[2] != "" || strings.HasPrefix(text, "¥")
	fen := new(big.Rat).Mul(number, big.NewRat(100, 1))
	switch {
	case at.money && (yuan || strings.Contains(text, ".")):
		return nil, lineError(n.Line, "金额以分为单位，须为整数：%s 元应填写为 %s",
			number.FloatString(2), fen.FloatString(0))
	case at.places > 0 && !yuan && strings.Contains(text, "."):
		stored := new(big.Rat).Mul(number, big.NewRat(flow.Field{Places: at.places}.Scale(), 1))
		return nil, lineError(n.Line, "含 %d 位小数的字段须按最小单位填写整数：%s 应填写为 %s",
			at.places, number.FloatString(at.places), stored.FloatString(0))
	case yuan || !number.IsInt():
		return nil, lineError(n.Line, "%s 须为整数，不带小数和单位，不得为 %.20q", at.key, n.Value)
	case number.Num().CmpAbs(big.NewInt(maxInteger)) > 0:
		return nil, lineError(n.Line, "%s 的数值过大", at.key)
	}

	value := number.Num().Int64()
	least, err := strconv.ParseInt(at.tag.Get("minimum"), 10, 64)
	if err == nil && value < least && (value != 0 || !isOmittable(at.tag)) {
		return nil, lineError(n.Line, "%s 不得小于 %d", at.key, least)
	}
	if most, err := strconv.ParseInt(at.tag.Get("maximum"), 10, 64); err == nil && value > most {
		return nil, lineError(n.Line, "%s 不得大于 %d", at.key, most)
	}

	return value, nil
}

// readConstant reads a value of Open.Set as a boolean, an integer or a text. Only the child's form knows the intended
// type, so it refuses an ambiguous value such as 007 or 1.5.
func (r *fileReader) readConstant(n *yaml.Node, at valueSlot) (any, error) {
	switch tag := n.ShortTag(); {
	case tag == "!!bool":
		return truthWords[foldText(n.Value)], nil
	case tag != "!!int" && tag != "!!float":
		at.tag = `text:"lines"`
		return r.readText(n, at)
	case (len(n.Value) > 1 && n.Value[0] == '0') || len(n.Value) > 15 || tag == "!!float":
		return nil, lineError(n.Line, "%.40s 如为数字，请填写不以 0 开头的整数，金额以分为单位；如为文本，请加半角引号",
			at.key)
	}
	return r.readInteger(n, at)
}

// readText reads a scalar as text, even a number or date, and rewrites full-width variables such as ｛栏目名｝
// to {name}. It refuses control characters, unclosed variables, line breaks in one-line fields, and what
// checkUnquoted refuses.
func (r *fileReader) readText(n *yaml.Node, at valueSlot) (string, error) {
	text, oneLine := n.Value, at.tag.Get("text") != "lines"
	if oneLine && n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0 {
		text = strings.TrimRight(text, "\n")
	}

	switch {
	case strings.ContainsFunc(text, isInvisible):
		return "", lineError(n.Line, "%s 含有不可见的控制字符，请删除", at.key)
	case oneLine && strings.ContainsAny(text, "\n\t"):
		return "", lineError(n.Line, "%s 限一行，不得包含换行符和制表符（Tab）", at.key)
	case n.Style == 0:
		if err := r.checkUnquoted(n, at); err != nil {
			return "", err
		}
	}

	if open := openVariable.FindStringSubmatch(text); open != nil && slices.Contains(r.names, open[1]) {
		return "", lineError(n.Line, "括号不成对：{%s 之后缺少 }", open[1])
	}

	return wideVariable.ReplaceAllStringFunc(text, func(written string) string {
		name := strings.TrimSpace(strings.Trim(written, "{}｛｝"))
		f := slicex.Locate(r.fields, func(f flow.Field) bool { return f.Title == name })
		if f != nil && flow.NamePattern.MatchString(f.Name) {
			return "{" + f.Name + "}"
		}
		if flow.NamePattern.MatchString(foldText(name)) {
			return "{" + foldText(name) + "}"
		}
		return written
	}), nil
}

// checkUnquoted refuses an unquoted text that looks like a boolean, contains another key, or is cut short by a
// # before a digit.
func (r *fileReader) checkUnquoted(n *yaml.Node, at valueSlot) error {
	if numberSign.MatchString(n.LineComment) {
		return lineError(n.Line,
			"空格和 # 之后的内容将视为注释。如为文本，请为整段加半角引号；如为注释，请在 # 后加一个空格")
	}
	if at.owner == nil {
		return nil
	}

	fields := jsonFields(at.owner)
	own := slicex.Locate(fields, func(f reflect.StructField) bool { return f.Name == at.key })
	_, truth := truthWords[strings.ToLower(n.Value)]

	switched := truth &&
		len(n.Value) == len([]rune(n.Value)) &&
		own.Type == reflect.TypeFor[string]() &&
		isOmittable(at.tag)
	if (switched || n.ShortTag() == "!!bool") && !slices.Contains(r.names, n.Value) {
		return lineError(n.Line, "%s 须为文本，不得为表示是或否的值，如不需要请删除；文本确为 %s 的，请加半角引号",
			at.key, n.Value)
	}

	for _, match := range embeddedKey.FindAllStringSubmatch(n.Value, -1) {
		if slices.ContainsFunc(fields, func(f reflect.StructField) bool { return f.Name == match[1] }) {
			return lineError(n.Line, "%s 被识别为 %s 的文本。请检查其前后的全角逗号、全角冒号和缩进，冒号后须加空格",
				match[1], at.key)
		}
	}

	return nil
}

// readEnum returns the code of the enumeration value that text gives by its code or Chinese word. An unknown text is
// refused if the field has an enum tag, and is otherwise returned unchanged.
func (r *fileReader) readEnum(n *yaml.Node, text string, t reflect.Type, at valueSlot) (string, error) {
	var codes []string
	switch {
	case at.tag.Get("enum") != "":
		codes = strings.Split(at.tag.Get("enum"), ",")
	case t == reflect.TypeFor[procedure.Role]():
		for _, role := range procedure.Roles() {
			codes = append(codes, string(role))
		}
	case at.owner == reflect.TypeFor[flow.Who]() && at.key == "at":
		t, codes = reflect.TypeFor[procedure.Where](), []string{"initiator", "district", "streets", "communities"}
	}

	words := func(code string) []string { return chineseWordsFor(reflect.ValueOf(code).Convert(t).Interface()) }
	code := slicex.Locate(codes, func(code string) bool {
		return code == foldText(text) || slices.Contains(words(code), strings.TrimSpace(text))
	})
	if code != nil {
		return *code, nil
	}
	if at.tag.Get("enum") == "" || (text == "" && isOmittable(at.tag) && !isList(at)) {
		return text, nil
	}

	return "", r.errorAt(n, "%s 不得为 %.20q，可选值：%s", at.key, text, phrase.Join(codes, func(code string) string {
		if all := words(code); len(all) > 0 && all[0] != "" {
			return code + "（" + all[0] + "）"
		}
		return code
	}))
}

// isList reports whether the struct field at.key of the type at.owner is a slice.
func isList(at valueSlot) bool {
	return slices.ContainsFunc(jsonFields(at.owner), func(f reflect.StructField) bool {
		return f.Name == at.key && f.Type.Kind() == reflect.Slice
	})
}

// codeWords are the Chinese words for the values of enumerations, beside their titles. Without a title the
// first is the usual one.
var codeWords = map[any][]string{
	calendar.Hour:           {"小时", "个小时"},
	calendar.Day:            {"日", "天", "自然日"},
	calendar.Workday:        {"工作日", "个工作日"},
	calendar.Month:          {"月", "个月"},
	calendar.Year:           {"年"},
	procedure.All:           {"会签"},
	procedure.Any:           {"或签"},
	procedure.InTurn:        {"依次"},
	procedure.Collect:       {"征求意见"},
	procedure.ByQuorum:      {"按票数会签"},
	flow.Start:              {"起算"},
	flow.Stop:               {"结束"},
	flow.Pause:              {"暂停"},
	flow.Resume:             {"恢复"},
	flow.Extend:             {"延长"},
	procedure.FieldNumber:   {"整数", "小数"},
	procedure.FieldID:       {"身份证号"},
	procedure.AtInitiator:   {"发起单位"},
	procedure.AtDistrict:    {"全区"},
	procedure.AtStreets:     {"所在街道"},
	procedure.AtCommunities: {"所在社区"},
}

// chineseWordsFor returns the Chinese words that a file may use for a value of an enumeration, the usual one first.
func chineseWordsFor(code any) []string {
	word := ""
	switch code := code.(type) {
	case interface{ Title() string }:
		word = code.Title()
	case procedure.CaseState:
		word = code.Ending()
	case procedure.FieldType:
		word = flow.TypeWords[code]
	case procedure.RegisterReaders:
		word = flow.ReadersWords[code]
	case procedure.RegisterKey:
		word = flow.KeyWords[code]
	}

	if word == "" {
		return codeWords[code]
	}
	return slices.Concat([]string{word}, codeWords[code], formerTitles[code])
}

// isMoney reports whether a type, as a file writes it, is that of an amount.
func isMoney(written string) bool {
	return foldText(written) == string(procedure.FieldMoney) || written == flow.TypeWords[procedure.FieldMoney]
}
