// Package purchase describes 政府购买服务: a street buys services for its communities, by a method that the law allows for the amount, and
// within all legal periods.
package purchase
