package identity

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMayBeName(t *testing.T) {
	t.Parallel()
	for name := range strings.FieldsSeq("王芳 欧阳娜娜 张杨子涵 陳偉 阿里·木江 SMITH 示例-甲 王芳（女） 槐荫置业有限公司 梧桐里街道办事处") {
		assert.True(t, MayBeName(name), name)
	}
	for text := range strings.FieldsSeq("长期无人 装修中 联系不上 已搬走 拒绝登记 空缺 常年在外 房屋空置 问过三次 示例-空缺") {
		assert.False(t, MayBeName(text), text)
	}
}

func TestMistyped(t *testing.T) {
	t.Parallel()
	for cell, want := range map[string]bool{
		"990101195001010109":                    false,
		"99010119570808059x":                    false,
		"990101500101010":                       false,
		"990101********0109":                    false,
		"E12345678":                             false,
		"990101195101010109":                    true,
		"990101 19510101 0109":                  true,
		"990101195001010109；990101195101010109": true,
	} {
		assert.Equal(t, want, HasMistypedNumber(cell), cell)
	}
}

func TestGroupKey(t *testing.T) {
	t.Parallel()
	for group := range strings.FieldsSeq("1组 一组 第1组 第一居民小组 01 第１小组") {
		assert.Equal(t, "1", GroupKey(group), group)
	}
	assert.NotEqual(t, GroupKey("东区1组"), GroupKey("西区1组"))
	assert.NotEqual(t, GroupKey("十一组"), GroupKey("一组"))
}
