package purchases
