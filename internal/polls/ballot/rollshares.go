package ballot

import (
	"math/big"
	"regexp"
	"strconv"
	"strings"

	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This step of a roll import reads the shares of a property's joint owners, which may be written as percentages,
// decimals or fractions.

const maxDenominator = 1_000_000

var (
	// storedShares are shares that a spreadsheet stores as numbers: of 50% it keeps 0.5. A day is a number too,
	// but a larger one.
	storedShares = regexp.MustCompile(`^(1|0\.[0-9]+)([;；](1|0\.[0-9]+))*$`)
	decimalShare = regexp.MustCompile(`^([0-9]{1,3})(?:\.([0-9]{1,6}))?(%?)$`)
	spokenShare  = regexp.MustCompile(`^([二三四五六七八九十])分之([一二三四五六七八九])$`)
	// ½ is 1⁄2 once its width is folded
	aroundShare = strings.NewReplacer("各占", "", "各", "", "占", "", " ", "", "\u2044", "/")
)

// parseShare returns the numerator and denominator of a share: 50%, 0.5 and 二分之一 are 1/2.
func parseShare(share string) (num, den string) {
	share = aroundShare.Replace(share)
	if plain, ok := expandStoredNumber(share); ok && len(share) > exactDigits {
		share = plain
	}
	if m := spokenShare.FindStringSubmatch(share); m != nil {
		const numerals = "一二三四五六七八九十"
		place := func(numeral string) string { return strconv.Itoa(strings.Index(numerals, numeral)/len(numeral) + 1) }
		return place(m[2]), place(m[1])
	}

	if m := decimalShare.FindStringSubmatch(share); m != nil && m[2]+m[3] != "" {
		whole := int64(1)
		for range len(m[2]) + 2*len(m[3]) {
			whole *= 10
		}
		if n, err := strconv.ParseInt(m[1]+m[2], 10, 64); err == nil {
			part := big.NewRat(n, whole)
			return part.Num().String(), part.Denom().String()
		}
	}

	num, den, cut := strings.Cut(share, "/")
	if !cut {
		den = "1"
	}
	return num, den
}

// readShareTexts splits the cell of shares into their texts. It rejects the row if the spreadsheet may have
// made a date of it.
func (r rowReader) readShareTexts() []string {
	text := r.fieldText(fieldShares)
	if text == "" {
		return nil
	}
	cell := r.cell(fieldShares)
	if (cell.Number && !storedShares.MatchString(text)) || (!cell.Number && cell.Mangled() != "") {
		r.reject(fieldShares, "分数可能被识别为日期，请将该列设为文本后重新填写")
		return nil
	}
	return identity.Parts(text)
}

// readShares sets each owner's Num and Den from shares, and rejects the row unless all are valid and add up to 1.
func (r rowReader) readShares(owners []Owner, shares []string) {
	sum, hint := new(big.Rat), ""
	for i, share := range shares {
		num, den := parseShare(share)
		n, errNum := strconv.ParseUint(num, 10, 63)
		d, errDen := strconv.ParseUint(den, 10, 63)
		switch {
		case errNum != nil || errDen != nil || d > maxDenominator:
			r.reject(fieldShares, "“%s”不是分数，格式如 1/2", spreadsheet.Shorten(share))
			return
		case d == 0:
			r.reject(fieldShares, "“%s”的分母为零", share)
			return
		case n == 0 || n > d:
			r.reject(fieldShares, "“%s”须在 0 至 1 之间", share)
			return
		}

		if strings.ContainsAny(share, ".%") {
			hint = "；无法整除的请填写分数，如 1/3"
		}
		owners[i].Num, owners[i].Den = int64(n), int64(d)
		sum.Add(sum, big.NewRat(int64(n), int64(d)))
	}
	if sum.Cmp(big.NewRat(1, 1)) != 0 {
		r.reject(fieldShares, "合计为 %s，不等于 1%s", sum.RatString(), hint)
	}
}
