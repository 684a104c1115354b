package rules

import (
	"fmt"
	"math"
	"math/big"
	"math/bits"
)

// Ratio is a share that a part of a whole must reach. Words of Chinese law that
// include the number (以上, 不少于) are not strict, words that exclude it (超过, 过半数)
// are strict (Civil Code, 民法典, art. 1259).
type Ratio struct {
	Num    int64 `json:"num" doc:"the numerator of the share: 3 for three quarters"`
	Den    int64 `json:"den" doc:"the denominator of the share: 4 for three quarters"`
	Strict bool  `json:"strict" doc:"whether the share must be exceeded, and not only reached"`
}

// Ratios that the laws name. One law may use both words on purpose: the residents'
// committee law asks for more than 2/3 of the representatives at an election and
// for 2/3 or more at their meetings.
var (
	MoreThanHalf = Ratio{Num: 1, Den: 2, Strict: true} // 过半数
	AtLeastHalf  = Ratio{Num: 1, Den: 2}               // 半数以上
	MoreThan2of3 = Ratio{Num: 2, Den: 3, Strict: true} // 超过三分之二
	AtLeast2of3  = Ratio{Num: 2, Den: 3}               // 三分之二以上
	AtLeast3of4  = Ratio{Num: 3, Den: 4}               // 四分之三以上
	AtLeast1of3  = Ratio{Num: 1, Den: 3}               // 三分之一以上
	AtLeast4of5  = Ratio{Num: 4, Den: 5}               // 五分之四以上
	AtLeast1of5  = Ratio{Num: 1, Den: 5}               // 五分之一（20%）以上
	AtLeast1of10 = Ratio{Num: 1, Den: 10}              // 十分之一以上
)

// Unreachable is what Ratio.Least returns when no count passes.
const Unreachable = math.MaxInt64

// Valid reports whether r is a share: a denominator above 0, a numerator not below 0.
func (r Ratio) Valid() bool { return r.Den > 0 && r.Num >= 0 }

// OK reports whether part/whole reaches the ratio, or exceeds it if r.Strict, by comparing part×Den with
// whole×Num in 128 bits. It is false if whole is 0 (a vote of nobody decides nothing), for negative numbers and
// for an invalid ratio.
func (r Ratio) OK(part, whole int64) bool {
	if !r.Valid() || part < 0 || whole <= 0 {
		return false
	}
	leftHigh, leftLow := bits.Mul64(uint64(part), uint64(r.Den))
	rightHigh, rightLow := bits.Mul64(uint64(whole), uint64(r.Num))
	if leftHigh != rightHigh {
		return leftHigh > rightHigh
	}
	if r.Strict {
		return leftLow > rightLow
	}
	return leftLow >= rightLow
}

// Least returns the smallest part for which part/whole reaches the ratio. It returns Unreachable if whole is not
// positive, the ratio is invalid, or the result exceeds int64.
func (r Ratio) Least(whole int64) int64 {
	if !r.Valid() || whole <= 0 {
		return Unreachable
	}
	least, rest := new(big.Int).QuoRem(product(whole, r.Num), big.NewInt(r.Den), new(big.Int))
	if r.Strict || rest.Sign() != 0 {
		least.Add(least, big.NewInt(1))
	}
	if !least.IsInt64() {
		return Unreachable
	}
	return least.Int64()
}

// String returns the ratio in Chinese: 2/3 以上, 超过 1/2.
func (r Ratio) String() string {
	if r.Strict {
		return fmt.Sprintf("超过 %d/%d", r.Num, r.Den)
	}
	return fmt.Sprintf("%d/%d 以上", r.Num, r.Den)
}

// PercentFloor formats part/whole as a percentage with two decimals, rounded down: 66.66%. It returns a dash if part is
// negative or whole is not positive. It is only for display beside the exact fraction; no decision may depend on it.
func PercentFloor(part, whole int64) string {
	if part < 0 || whole <= 0 {
		return "—"
	}
	points := product(part, 10_000)
	points.Quo(points, big.NewInt(whole))
	percent, hundredths := new(big.Int).QuoRem(points, big.NewInt(100), new(big.Int))
	return fmt.Sprintf("%s.%02d%%", percent, hundredths.Int64())
}
