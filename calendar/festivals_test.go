package calendar

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The festivals are computed again from the sky: 春节, 端午节 and 中秋节 count from a new moon, in the month of
// the sun's own sign.
func TestFestivals_FollowFromTheSky(t *testing.T) {
	t.Parallel()
	require.Len(t, festivals, lastFestivals-firstFestivals+1)
	for year := firstFestivals; year <= lastFestivals; year++ {
		f := festivals[year]
		for _, month := range []struct {
			festival  int     // place in the table
			day       int     // of the festival in its lunar month
			longitude float64 // of the sun on a day of the month that gives it its number
		}{{0, 1, 330}, {2, 5, 90}, {3, 15, 180}} {
			first := Date{year, time.Month(f[month.festival] / 100), f[month.festival] % 100}.AddDays(1 - month.day)
			moon, next := newMoonNear(first), newMoonNear(first.AddDays(30))
			require.Equal(t, first, DateOf(moon), "%d: the month begins on the day of a new moon: %s", year, moon)
			term := DateOf(sunReaches(month.longitude, first.AddDays(-20)))
			// In some years the sign falls to the day beside the month (the winter of 2033): the new moon alone fixes
			// the day, the sign says which month it is.
			require.False(t, term.Before(first.AddDays(-1)), "%d: %s", year, term)
			require.False(t, term.After(DateOf(next)), "%d: %s", year, term)
		}
		qingming := Date{year, time.Month(f[1] / 100), f[1] % 100}
		require.Equal(t, qingming, DateOf(sunReaches(15, qingming.AddDays(-10))))
	}
}

func TestFestivals_AreAskedFor(t *testing.T) {
	t.Parallel()
	whole := func(year int) YearTable {
		table := YearTable{Year: year, Source: "测试", Version: "1"}
		seen := map[Date]bool{}
		for _, d := range statutoryDaysOf(year) {
			if !seen[d.Date] {
				table.Off = append(table.Off, d.Date)
			}
			seen[d.Date] = true
		}
		return table
	}
	for year := firstFestivals; year <= lastFestivals; year++ {
		table := whole(year)
		require.NoError(t, table.Validate())
		for i, d := range table.Off {
			less := whole(year)
			less.Off = append(less.Off[:i:i], less.Off[i+1:]...)
			if isWeekend(d) {
				require.NoError(t, less.Validate())
				continue
			}
			requireCode(t, less.Validate(), CodeTableStatutory)
			require.ErrorContains(t, less.Validate(), d.Short())
		}
	}
	requireCode(t, YearTable{Year: lastFestivals + 1, Source: "测试", Version: "1"}.Validate(), CodeTableYear)

	fixedAlone := YearTable{Year: 2027, Source: "测试", Version: "1", Off: []Date{{2027, 1, 1}, {2027, 10, 1}}}
	require.EqualError(t, fixedAlone.Validate(), "2027 年的数据中，以下法定休假日未列为放假："+
		"春节 2月5日（周五）、2月8日（周一）；清明节 4月5日（周一）；端午节 6月9日（周三）；中秋节 9月15日（周三）")
	_, err := New(fixedAlone)
	require.NoError(t, err, "what was stored opens")
}

func TestReleased(t *testing.T) {
	t.Parallel()
	const first = "2025-1+2026-1@195b2d988e98" // stands in the records of running cases
	c, ok := Released(first)
	require.True(t, ok)
	require.Equal(t, first, c.Version())
	require.False(t, c.Loaded(2027))

	c, ok = Released(Official().Version())
	require.True(t, ok)
	require.Equal(t, Official().Version(), c.Version())
	for _, other := range []string{
		"", "2026", "@", "2025-1+2026-1@195b2d988e99", "2025-1+2025-1@195b2d988e98", "x@195b2d988e98",
	} {
		_, ok = Released(other)
		require.False(t, ok, other)
	}
}

// newMoonNear is the new moon closest to noon of a day (Meeus, chapter 49), exact to a minute.
func newMoonNear(day Date) time.Time {
	k := math.Round((float64(day.utc().Unix())/secondsPerDay + 2440588 - 2451550.09766) / 29.530588861)
	c := k / 1236.85
	e := 1 - 0.002516*c - 0.0000074*c*c
	sun := 2.5534 + 29.10535670*k - 0.0000014*c*c

	moon := 201.5643 + 385.81693528*k + 0.0107582*c*c + 0.00001238*c*c*c
	node := 160.7108 + 390.67050284*k - 0.0016118*c*c - 0.00000227*c*c*c
	at := 2451550.09766 + 29.530588861*k + 0.00015437*c*c - 0.00000015*c*c*c
	for _, w := range [][5]float64{ // weight, power of e, and multiples of sun, moon, node
		{-0.40720, 0, 0, 1, 0},
		{0.17241, 1, 1, 0, 0},
		{0.01608, 0, 0, 2, 0},
		{0.01039, 0, 0, 0, 2},
		{0.00739, 1, -1, 1, 0},
		{-0.00514, 1, 1, 1, 0},
		{0.00208, 2, 2, 0, 0},
		{-0.00111, 0, 0, 1, -2},
		{-0.00057, 0, 0, 1, 2},
		{0.00056, 1, 1, 2, 0},
		{-0.00042, 0, 0, 3, 0},
		{0.00042, 1, 1, 0, 2},
		{0.00038, 1, 1, 0, -2},
		{-0.00024, 1, -1, 2, 0},
		{-0.00007, 0, 2, 1, 0},
	} {
		at += w[0] * math.Pow(e, w[1]) * sine(w[2]*sun+w[3]*moon+w[4]*node)
	}

	at += -0.00017*sine(124.7746-1.56375588*k) + 0.000325*sine(299.77+0.107408*k-0.009173*c*c) +
		0.000165*sine(251.88+0.016321*k) + 0.000164*sine(251.83+26.651886*k) + 0.000126*sine(349.42+36.412478*k) +
		0.00011*sine(84.66+18.206239*k)
	return civilTime(at)
}

// sunReaches is when the sun comes to a longitude within 60 days (Meeus, chapter 25), exact to a quarter of an hour.
func sunReaches(longitude float64, from Date) time.Time {
	low := float64(from.utc().Unix())/secondsPerDay + 2440587.5
	high := low + 60
	for range 40 {
		middle := (low + high) / 2
		if math.Remainder(sunAt(middle)-longitude, 360) < 0 {
			low = middle
		} else {
			high = middle
		}
	}
	return civilTime(low)
}

func sunAt(day float64) float64 {
	c := (day - 2451545) / 36525
	m := 357.52911 + 35999.05029*c
	return 280.46646 + 36000.76983*c + 0.0003032*c*c + (1.914602-0.004817*c)*sine(m) + (0.019993-0.000101*c)*sine(2*m) +
		0.000289*sine(3*m) -
		0.00569 - 0.00478*sine(125.04-1934.136*c)
}

func sine(degrees float64) float64 { return math.Sin(math.Mod(degrees, 360) * math.Pi / 180) }

// civilTime turns a Julian day of dynamical time into an instant. The earth is some 70 seconds behind in these years.
func civilTime(day float64) time.Time {
	return time.Unix(int64((day-2440587.5)*secondsPerDay)-70, 0).In(Zone)
}
